// A SQLite VFS whose files are on simulated disks. Paths have the form "/<host>/<file>".
//
// SQLite has one configuration (single threaded, set by the first Vfs), one default VFS and one
// random generator per process. Each Vfs restarts the generator, so a run that begins with a new
// Vfs always draws the same bytes. Two runs that alternate in one process would disturb each other.
//
// Limits:
// - No memory-mapped I/O; the shared memory of WAL belongs to the process and makes no "-shm" file;
//   files without a name (temporary ones) are on a disk of the Vfs that no fault reaches; paths are
//   taken literally, also "." and ".."; no file controls; no extension can be loaded.
// - The VFS differs from SQLite's VFS for Unix, as `tests/simnet/vfs` shows: exclusive creation of
//   an existing file is refused, a failing existence check is an error, the sector size is the
//   disk's, and safe overwriting at a power loss is not promised.
// - An observer that reads through a process's own database handle costs no virtual time, but fills
//   the process's page cache. So a run without it is a different one.
#pragma once

#include <sqlite3.h>

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <string_view>

#include "simnet/disk.h"

namespace simnet {

class Vfs {
 public:
  // Registers the VFS and makes it the default. Errors: std::invalid_argument if there is a VFS of
  // this name.
  explicit Vfs(std::string name);
  // Makes the former default VFS the default again, if it still exists.
  // REQUIRES: connections that use this VFS are closed.
  ~Vfs();
  Vfs(const Vfs&) = delete;
  Vfs& operator=(const Vfs&) = delete;

  const std::string& name() const { return name_; }

  // REQUIRES: the disk outlives every connection to it.
  void add_disk(std::string host, Disk& disk) { disks_[std::move(host)] = &disk; }
  void remove_disk(std::string_view host);

  // Seeds SQLite's generator (rowids of full tables, journal nonces, random()) and
  // restarts it. Without it the bytes come from a fixed counter.
  void set_randomness(std::function<std::uint64_t()> randomness);
  // Milliseconds since 1970-01-01 UTC, for SQL's 'now'. Without it always 0.
  void set_clock(std::function<std::int64_t()> unix_ms) { clock_ = std::move(unix_ms); }

 private:
  friend struct VfsCalls;
  struct Place {
    Disk* disk = nullptr;
    std::string_view file;
  };

  // `disk` is null for an unknown host, and for a path of another form than "/<host>/<file>".
  Place locate(const char* path);
  std::uint64_t random();

  std::string name_;
  std::string former_default_;
  std::map<std::string, Disk*, std::less<>> disks_;
  Disk scratch_;
  std::uint64_t next_nameless_ = 1;
  std::function<std::uint64_t()> randomness_;
  std::function<std::int64_t()> clock_;
  std::uint64_t counter_ = 0;
  sqlite3_vfs vfs_{};
};

}  // namespace simnet
