// RAII over SQLite's C API. A connection is used from one thread. Whoever opens it decides which
// exception an error becomes.
//
// Limit: the text of a statement is its cache key, so do not build the text of query(), integer()
// or run() from values.
#pragma once

#include <sqlite3.h>

#include <array>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace sqlite {

// Instructions of SQLite's virtual machine that this process has run for cached statements, in all
// databases. It measures what databases cost, and is the same in every run of a seed.
std::uint64_t steps();

class Connection;

// A prepared statement in use. Destruction resets it, so that its Connection can hand it out again.
// REQUIRES: one use of the same SQL text at a time.
class Query {
 public:
  Query(Query&& other) noexcept
      : connection_(other.connection_),
        statement_(std::exchange(other.statement_, nullptr)),
        is_cached_(other.is_cached_) {}
  Query& operator=(Query&&) = delete;
  ~Query();

  bool step();  // true: a row is there
  // Begins again with these values for ?1, ?2, ...
  void restart_with(std::span<const std::optional<std::string>> values);

  int type(int column) const { return sqlite3_column_type(statement_, column); }
  bool is_null(int column) const { return type(column) == SQLITE_NULL; }
  std::int64_t integer(int column) const { return sqlite3_column_int64(statement_, column); }
  // SQLite stores unsigned values as signed ones.
  std::uint64_t natural(int column) const { return static_cast<std::uint64_t>(integer(column)); }
  double real(int column) const { return sqlite3_column_double(statement_, column); }
  std::string text(int column) const { return std::string(view(column)); }  // also for BLOBs
  std::string_view view(int column) const;  // valid until the next step()
  std::vector<std::string> texts() const;   // of all columns

  int columns() const { return sqlite3_column_count(statement_); }
  std::string name(int column) const { return sqlite3_column_name(statement_, column); }
  // Also for a text without a statement, which has no columns.
  bool only_reads() const { return sqlite3_stmt_readonly(statement_) != 0; }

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
  friend class Connection;
  Query(const Connection& connection, sqlite3_stmt* statement, bool is_cached)
      : connection_(&connection), statement_(statement), is_cached_(is_cached) {}
  // `copied`: SQLite copies the value, so the caller's may be destroyed before the last step().
  void bind(int position, std::int64_t value, bool copied);
  void bind(int position, std::string_view value, bool copied);
  void fail() const;

  const Connection* connection_;
  sqlite3_stmt* statement_;
  bool is_cached_;
};

class Connection {
 public:
  // Throws the latest error of `handle`, which is null if memory has run out.
  using Fail = std::function<void(sqlite3* handle, std::string_view sql)>;

  explicit Connection(Fail fail) : fail_(std::move(fail)) {}
  ~Connection() { close(); }
  Connection(const Connection&) = delete;
  Connection& operator=(const Connection&) = delete;

  // As sqlite3_open_v2().
  void open(const std::string& path, int flags, const char* vfs);
  // Takes the ownership of a connection that was opened in another way.
  void adopt(sqlite3* handle) { handle_ = handle; }
  // REQUIRES: no Query is left.
  void close();

  // Any number of statements, no results.
  void execute(const char* sql);
  void execute(const std::string& sql) { execute(sql.c_str()); }

  // The first statement of a text that does not recur, so it is not cached. `rest` may be null, and
  // gets the text after that statement.
  Query query_once(std::string_view sql, std::string_view* rest = nullptr);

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

  // The text of a statement whose Query is at a row. Null: there is none.
  std::optional<std::string> busy_statement() const;
  // The Connection keeps the ownership.
  sqlite3* native_handle() { return handle_; }

 private:
  friend class Query;

  template <class... Args>
  Query bound(std::string_view sql, [[maybe_unused]] bool copied, const Args&... args) {
    Query query(*this, prepare(sql), true);
    int position = 0;
    (query.bind(++position, args, copied), ...);
    return query;
  }
  sqlite3_stmt* prepare(std::string_view sql);

  Fail fail_;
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
  explicit Transaction(Connection& connection);
  ~Transaction() { roll_back(); }
  Transaction(const Transaction&) = delete;
  Transaction& operator=(const Transaction&) = delete;

  bool is_open() const { return connection_ != nullptr; }
  void commit();
  // False: there was nothing to roll back. After some errors SQLite does that by itself.
  bool roll_back() noexcept;

 private:
  Connection* connection_;
};

}  // namespace sqlite
