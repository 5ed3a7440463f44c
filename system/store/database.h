// RAII over SQLite's C API. One connection per database, used from one thread.
//
// Errors are exceptions (store::Error): a failed statement leaves a state the
// caller cannot mend locally. A service catches it where it decides to stop
// (env::Env::fail_stop); nothing goes on after a failed commit.
//
// A committed transaction survives a power loss if the disk keeps what it synced. The VFS named in
// `env::DatabaseFile` decides which disk that is.
//
// Limits:
// - The text of a statement is its cache key; do not build texts from values.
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
#include "system/store/checked_vfs.h"
#include "system/store/error.h"

namespace store {

// Instructions of SQLite's virtual machine that this process has run for Query objects, in all
// databases. It measures what databases cost, and is the same in every run of a seed.
std::uint64_t sqlite_steps();

// A prepared statement in use. Destruction resets it, so that the Database can hand it out again.
// REQUIRES: one use of the same SQL text at a time.
class Query {
 public:
  Query(Query&& other) noexcept : statement_(std::exchange(other.statement_, nullptr)) {}
  Query& operator=(Query&&) = delete;
  ~Query();

  bool step();  // true: a row is there
  std::int64_t integer(int column) const;
  std::string text(int column) const { return std::string(view(column)); }  // also for BLOBs
  std::string_view view(int column) const;  // valid until the next step()
  int columns() const;
  std::vector<std::string> texts() const;  // of all columns

  // What `read` makes of the next row; null if there is none.
  template <class Read>
  auto first(Read read) {
    return step() ? std::optional(read(*this)) : std::nullopt;
  }
  // What `read` makes of each row.
  template <class Read>
  auto all(Read read) {
    std::vector<decltype(read(*this))> rows;
    while (step()) {
      rows.push_back(read(*this));
    }
    return rows;
  }
  std::vector<std::string> all_texts();  // the first column of each row

 private:
  friend class Database;
  explicit Query(sqlite3_stmt* statement) : statement_(statement) {}
  // `copied`: SQLite copies the value, so the caller's may be destroyed before the last step().
  void bind(int position, std::int64_t value, bool copied);
  void bind(int position, std::string_view value, bool copied);

  sqlite3_stmt* statement_;
};

class Database {
 public:
  // Opens or creates the file and sets journal_mode=TRUNCATE, synchronous=FULL,
  // locking_mode=EXCLUSIVE, page_size=1024, foreign_keys off, temp_store=MEMORY, and a checksum in
  // each page (checked_vfs.h). Then commits once, so that everything that can be read afterwards is
  // durable.
  // Errors: SQLITE_IOERR_DATA, here and at any later call, when a page is damaged; here also for a
  // file whose pages never had checksums.
  explicit Database(const env::DatabaseFile& file);
  ~Database();
  Database(const Database&) = delete;
  Database& operator=(const Database&) = delete;

  // Any number of statements, no results.
  void execute(const char* sql);

  // `sql` is prepared once and cached by its text. Arguments bind to ?1, ?2, ...:
  // integers or strings, which are copied.
  template <class... Args>
  Query query(std::string_view sql, const Args&... args) {
    return bound(sql, true, args...);
  }

  // The first column of the first row; 0 if there is no row.
  template <class... Args>
  std::int64_t integer(std::string_view sql, const Args&... args) {
    Query row = query(sql, args...);
    return row.step() ? row.integer(0) : 0;
  }

  // Runs a statement that returns no rows; returns the number of changed rows.
  template <class... Args>
  std::int64_t run(std::string_view sql, const Args&... args) {
    {
      Query query = bound(sql, false, args...);
      query.step();
    }
    return sqlite3_changes64(handle_);
  }
  // The same with a list of values.
  void run_with(std::string_view sql, std::span<const std::string> values);
  // The rowid of the last INSERT into a table with rowids.
  std::int64_t last_row() const { return sqlite3_last_insert_rowid(handle_); }

  // Replaces the whole content by that of a file (gradual_copy.h makes such files). Costs and
  // errors: snapshot.h. REQUIRES: no transaction is open and no Query is at a row. Otherwise it
  // throws SQLITE_MISUSE or SQLITE_BUSY and changes nothing.
  void replace_with(const env::DatabaseFile& file);

  // prepare_content() returns the snapshot of a new database in which only `sql` ran. begin_with()
  // fills this database with it in one transaction, which costs less than running `sql` here.
  // Errors: store::Error, SQLITE_MISMATCH if this database is not empty.
  static std::string prepare_content(const std::string& sql);
  void begin_with(std::string_view content);

  // The Database keeps the ownership. REQUIRES: the caller does not change the connection's
  // settings.
  sqlite3* native_handle() { return handle_; }
  const env::DatabaseFile& file() const { return file_; }

 private:
  template <class... Args>
  Query bound(std::string_view sql, [[maybe_unused]] bool copied, const Args&... args) {
    Query query(prepare(sql));
    int position = 0;
    (query.bind(++position, args, copied), ...);
    return query;
  }
  void set_up();
  sqlite3_stmt* prepare(std::string_view sql);

  const env::DatabaseFile file_;
  CheckedVfs vfs_;  // outlives the connection
  sqlite3* handle_ = nullptr;
  struct Statement {
    std::string text;
    sqlite3_stmt* handle = nullptr;
  };
  std::map<std::uint64_t, Statement> statements_;  // by the hash of the text
  // Recently used statements, by the address of their text. Most texts are literals, so this finds
  // them without hashing the text.
  std::array<const Statement*, 64> recent_{};
};

// BEGIN IMMEDIATE ... COMMIT; rolls back when destroyed without commit().
class Transaction {
 public:
  explicit Transaction(Database& database);
  ~Transaction();
  Transaction(const Transaction&) = delete;
  Transaction& operator=(const Transaction&) = delete;
  void commit();

 private:
  Database* database_;
};

}  // namespace store
