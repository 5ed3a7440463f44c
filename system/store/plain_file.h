// A file without SQLite's format, on the disk that an env::DatabaseFile names: the real one, or
// that of a simulated host. SQLite's VFS is the way to both.
//
// Errors everywhere: store::Error. After a failed write or sync nobody knows what the file holds,
// so the process must stop.
#pragma once

#include <sqlite3.h>

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>

#include "system/env/env.h"
#include "system/store/error.h"

namespace store {

// The first bytes of a file.
struct FilePart {
  env::DatabaseFile file;
  std::uint64_t bytes = 0;
};

// A tracepoint, before the change.
struct FileChange {
  enum class Kind : std::uint8_t { write, truncate, sync };
  std::string_view name;  // without its folder
  Kind kind;
  std::uint64_t offset = 0;  // or the new size
  std::string_view bytes = {};
};

class PlainFile {
 public:
  // Opens the file, or creates an empty one. REQUIRES: no other process uses it.
  explicit PlainFile(const env::DatabaseFile& file);
  ~PlainFile();
  PlainFile(const PlainFile&) = delete;
  PlainFile& operator=(const PlainFile&) = delete;

  // Whether there is one. Errors: as everywhere.
  static bool exists(const env::DatabaseFile& file);

  std::uint64_t size() const;
  // Up to `count` bytes; fewer only where the file ends.
  std::string read(std::uint64_t offset, std::size_t count) const;
  void write(std::uint64_t offset, std::string_view bytes);
  void truncate(std::uint64_t size);
  // Everything written before is on the disk afterwards, and so is the name of a new file.
  void sync();

 private:
  void require(int code, const char* what) const;
  std::string_view name() const { return std::string_view(path_).substr(path_.rfind('/') + 1); }

  const std::string path_;
  std::unique_ptr<std::byte[]> memory_;  // of file_, whose size the VFS decides
  sqlite3_file* file_ = nullptr;
};

}  // namespace store
