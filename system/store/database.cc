#include "system/store/database.h"

#include <utility>

#include "system/probe/probe.h"
#include "system/store/freelist.h"
#include "system/store/page_checksum.h"
#include "system/store/snapshot.h"

namespace store {
namespace {

// An earlier process may have died between truncating the journal, which is the commit, and syncing
// it. Its commit can then be read from the page cache, but a power loss would bring back the
// journal and the old content. Any commit syncs the journal first, and this statement commits a
// write although it changes nothing.
constexpr const char* kMakeDurable = "PRAGMA application_id = 1685221478";  // "drpf"

}  // namespace

Database::Database(const env::DatabaseFile& file)
    : Connection([](sqlite3* handle, std::string_view sql) { fail(handle, sql); }),
      file_(file),
      vfs_(file.vfs) {
  const int flags =
      SQLITE_OPEN_READWRITE | SQLITE_OPEN_CREATE | SQLITE_OPEN_EXRESCODE | SQLITE_OPEN_NOMUTEX;
  sqlite3* handle = nullptr;
  const int opened = vfs_.open(file.path, flags, handle);
  adopt(handle);
  if (opened != SQLITE_OK) {
    const int code = handle != nullptr ? sqlite3_extended_errcode(handle) : opened;
    close();
    throw Error(code, "cannot open database " + file.path);
  }
  try {
    set_up();
  } catch (const Error& error) {
    probe::hit<"store.damaged_when_opened">();
    close();
    throw Error(error.code(), "cannot open database " + file.path + ": " + error.what());
  }
}

void Database::set_up() {
  execute("PRAGMA page_size=1024");
  // This sets the reserved bytes of a new file. An existing file keeps its own.
  int reserved = kChecksumBytes;
  if (sqlite3_file_control(native_handle(), "main", SQLITE_FCNTL_RESERVE_BYTES, &reserved) != SQLITE_OK) {
    fail(native_handle(), "cannot reserve room for checksums");
  }
  // The cache keeps SQLite's default of 2 MB, because a commit after a b-tree was balanced scans
  // all of it: balancing renumbers pages past page 2^30/1024 for a moment, and the cache then drops
  // the pages behind the end of the file one by one. With 64 MB a ledger command at 200,000 tickets
  // cost half as much again.
  execute(
      "PRAGMA journal_mode=TRUNCATE; PRAGMA locking_mode=EXCLUSIVE; PRAGMA synchronous=FULL;"
      "PRAGMA temp_store=MEMORY;");
  mend_free_leaves(native_handle());
  execute(kMakeDurable);
}

void Database::replace_with(const env::DatabaseFile& file) {
  if (const std::optional<std::string> busy = busy_statement()) {
    throw Error(SQLITE_BUSY, "a database cannot be replaced during " + *busy);
  }
  replace_content(native_handle(), file);
}

std::string Database::prepare_content(const std::string& sql) {
  return snapshot_of(kMakeDurable + (";" + sql));
}

void Database::begin_with(std::string_view content) {
  {
    Query tables = query("SELECT 1 FROM sqlite_schema LIMIT 1");
    if (tables.step()) {
      throw Error(SQLITE_MISMATCH, "a database that should be new has tables already");
    }
  }
  copy_snapshot(native_handle(), content);
}

Transaction::~Transaction() {
  if (!transaction_.is_open()) {
    return;
  }
  probe::hit<"store.transaction_abandoned">();
  if (!transaction_.roll_back()) {
    probe::hit<"store.rolled_back_by_sqlite">();
  }
}

}  // namespace store
