// Opens databases and logs without changing their files, also on a disk that is mounted read-only.
// Opening a database writes to it, and rolls back what a crash has left; here that goes to memory.
#pragma once

#include <sqlite3.h>

#include <map>
#include <memory>
#include <string>

#include "system/env/env.h"

namespace store {

// An SQLite VFS. It takes no locks. REQUIRES: nobody writes the files meanwhile, one thread uses
// it, and it outlives what is opened through it.
class ReadOnlyDisk {
 public:
  ReadOnlyDisk();
  ~ReadOnlyDisk();
  ReadOnlyDisk(const ReadOnlyDisk&) = delete;
  ReadOnlyDisk& operator=(const ReadOnlyDisk&) = delete;

  env::DatabaseFile file(std::string path) const { return {std::move(path), name_}; }

 private:
  class File;
  struct Handle;

  // Null: it is there, and cannot be read.
  std::shared_ptr<File> find(const char* path);

  std::string name_;
  sqlite3_vfs vfs_{};
  mutable std::map<std::string, std::shared_ptr<File>> files_;
};

}  // namespace store
