// The connection to the database of a campaign. It is a real file, even if
// the program's default VFS is a simulated disk.
//
// All functions report errors as faults::InputError that names the file, because the user chose the
// file and must solve the problem (a full disk, damage, another process).
#pragma once

#include <string>

#include "system/sqlite/connection.h"

namespace fuzz {

enum class Access { read, write, create };

class Sqlite : public sqlite::Connection {
 public:
  // Each access waits up to 5 s for other processes. Access::create makes the file if there is
  // none.
  Sqlite(const std::string& path, Access access);

  const std::string& path() const { return path_; }

 private:
  const std::string path_;
};

}  // namespace fuzz
