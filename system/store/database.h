// The database of a service. It has one connection, which is used from one thread.
//
// Errors are exceptions (store::Error): a failed statement leaves a state the
// caller cannot mend locally. A service catches it where it decides to stop
// (env::Env::fail_stop); nothing goes on after a failed commit.
//
// A committed transaction survives a power loss if the disk keeps what it synced. The VFS named in
// `env::DatabaseFile` decides which disk that is.
//
// Limits:
// - Files with another page size or without room for checksums are refused, not converted.
//   checked_vfs.h has further limits.
// - A page that lies in SQLite's cache (2 MB) is not read again: damage on the disk is noticed
//   later.
//
// Decisions:
// - Opening commits once. A process that stops because a sync failed, or is killed in the middle of
//   a commit, may leave a commit that exists only in the page cache. The next process would read
//   it, act on it, and lose it in a power loss. So it first makes that commit durable with a commit
//   of its own (Rebello et al., "Can Applications Recover from fsync Failures?", ATC 2020). It
//   costs a few syncs per start.
// - Rollback journal instead of WAL: it is three times as fast on a simulated disk, and a single
//   writer gains nothing from WAL.
#pragma once

#include <sqlite3.h>

#include <array>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "system/env/env.h"
#include "system/sqlite/connection.h"
#include "system/store/checked_vfs.h"
#include "system/store/error.h"

namespace store {

using sqlite::Query;

class Database : public sqlite::Connection {
 public:
  // Opens or creates the file and sets journal_mode=TRUNCATE, synchronous=FULL,
  // locking_mode=EXCLUSIVE, page_size=1024, foreign_keys off, temp_store=MEMORY, and a checksum in
  // each page (checked_vfs.h). Then commits once, so that everything that can be read afterwards is
  // durable.
  // Errors: SQLITE_IOERR_DATA, here and at any later call, when a page is damaged; here also for a
  // file whose pages never had checksums.
  explicit Database(const env::DatabaseFile& file);
  ~Database() { close(); }  // before its VFS goes
  Database(const Database&) = delete;
  Database& operator=(const Database&) = delete;

  // Replaces the whole content by that of a file (gradual_copy.h makes such files). Costs and
  // errors: snapshot.h. REQUIRES: no transaction is open and no Query is at a row. Otherwise it
  // throws SQLITE_MISUSE or SQLITE_BUSY and changes nothing.
  void replace_with(const env::DatabaseFile& file);

  // prepare_content() returns the snapshot of a new database in which only `sql` ran. begin_with()
  // fills this database with it in one transaction, which costs less than running `sql` here.
  // Errors: store::Error, SQLITE_MISMATCH if this database is not empty.
  static std::string prepare_content(const std::string& sql);
  void begin_with(std::string_view content);

  const env::DatabaseFile& file() const { return file_; }

 private:
  void set_up();

  const env::DatabaseFile file_;
  CheckedVfs vfs_;
};

// A sqlite::Transaction whose rollbacks are counted by probes.
class Transaction {
 public:
  explicit Transaction(Database& database) : transaction_(database) {}
  ~Transaction();
  Transaction(const Transaction&) = delete;
  Transaction& operator=(const Transaction&) = delete;
  void commit() { transaction_.commit(); }

 private:
  sqlite::Transaction transaction_;
};

}  // namespace store
