// A folder that is being filled, and that only its owner can read. Unless it is kept, it is
// afterwards as it was before: empty, or not there.
#pragma once

#include <string>

#include "system/env/env.h"

namespace serve {

class NewFolder {
 public:
  // Errors: StartError when something is there already, or when it cannot be made.
  explicit NewFolder(std::string path);
  ~NewFolder();
  NewFolder(const NewFolder&) = delete;
  NewFolder& operator=(const NewFolder&) = delete;

  const std::string& path() const { return path_; }
  // Makes the names in it durable. Errors: StartError.
  void keep();

 private:
  const std::string path_;
  bool existed_ = false;
  bool kept_ = false;
};

// A file of this machine, for system/store.
inline env::DatabaseFile on_disk(std::string path) { return {std::move(path), "unix"}; }

}  // namespace serve
