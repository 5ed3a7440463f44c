#include "traces/fuzz/sqlite.h"

#include "faults/input.h"
#include "simnet/sqlite_memory.h"

namespace fuzz {
namespace {

constexpr int kWait_ms = 5000;

[[noreturn]] void fail(const std::string& path, sqlite3* handle, std::string_view /*sql*/) {
  const std::string message = sqlite3_errmsg(handle);
  switch (sqlite3_errcode(handle)) {
    case SQLITE_BUSY:
    case SQLITE_LOCKED:
      throw faults::InputError(path + ": another process is using this database");
    case SQLITE_NOTADB:
    case SQLITE_CORRUPT:
      throw faults::InputError(path + ": this database is damaged (" + message + ")");
    case SQLITE_READONLY:
    case SQLITE_CANTOPEN:
    case SQLITE_PERM:
      throw faults::InputError(path + ": cannot be opened or written (" + message + ")");
    default:
      throw faults::InputError(path + ": the database cannot be used (" + message + ")");
  }
}

}  // namespace

Sqlite::Sqlite(const std::string& path, Access access)
    : Connection(std::bind_front(fail, path)), path_(path) {
  simnet::set_up_sqlite();  // workers are forks, and inherit it
  // Opens the file for writing even if the caller only reads, because SQLite must first roll back
  // what a killed writer left incomplete. SQLite falls back to read-only if the file is
  // write-protected.
  const int flags = SQLITE_OPEN_READWRITE | (access == Access::create ? SQLITE_OPEN_CREATE : 0);
  open(path, flags, "unix");
  sqlite3_busy_timeout(native_handle(), kWait_ms);
  if (access == Access::read) {
    execute("PRAGMA query_only = ON");
  }
}

}  // namespace fuzz
