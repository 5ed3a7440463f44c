// A new folder, which the destructor removes with all that is in it.
#pragma once

#include <cstdlib>
#include <filesystem>
#include <string>

#include "faults/input.h"

namespace cli {

class TemporaryFolder {
 public:
  // Errors: faults::InputError.
  explicit TemporaryFolder(const std::filesystem::path& in = std::filesystem::temp_directory_path())
      : path_(in / "drawproof-XXXXXX") {
    if (::mkdtemp(path_.data()) == nullptr) {
      throw faults::InputError(path_ + ": the folder cannot be made");
    }
  }
  ~TemporaryFolder() {
    std::error_code ignored;
    std::filesystem::remove_all(path_, ignored);
  }
  TemporaryFolder(const TemporaryFolder&) = delete;
  TemporaryFolder& operator=(const TemporaryFolder&) = delete;

  const std::string& path() const { return path_; }

 private:
  std::string path_;
};

}  // namespace cli
