// Wraps the part of SQLite's C API that the database of a campaign needs. The database is a real
// file, even if the program's default VFS is a simulated disk.
//
// All functions report errors as faults::InputError that names the file, because the user chose the
// file and must solve the problem (a full disk, damage, another process).
#pragma once

#include <sqlite3.h>

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <type_traits>

namespace fuzz {

// The result rows of a statement. REQUIRES: no other Rows of the same SQL text exists at the same
// time, because both would share one prepared statement.
class Rows {
 public:
  Rows(sqlite3_stmt* statement, const std::string& path) : statement_(statement), path_(&path) {}
  ~Rows();
  Rows(const Rows&) = delete;
  Rows& operator=(const Rows&) = delete;

  bool next();  // goes to the next row; false: there is none
  bool null(int column) const;
  std::int64_t integer(int column) const;
  std::uint64_t natural(int column) const;  // for unsigned values, which SQLite stores as signed
  std::string text(int column) const;

 private:
  sqlite3_stmt* statement_;
  const std::string* path_;
};

enum class Access { read, write, create };

class Sqlite {
 public:
  // Each access waits up to 5 s for other processes. Access::create makes the file if there is
  // none.
  Sqlite(const std::string& path, Access access);
  ~Sqlite();
  Sqlite(const Sqlite&) = delete;
  Sqlite& operator=(const Sqlite&) = delete;

  const std::string& path() const { return path_; }
  // Runs one or more statements that return no rows.
  void execute(const std::string& sql);
  // Runs a prepared statement. `args` are bound to ?1, ?2, ... and are 64-bit integers or texts.
  template <class... Args>
  Rows query(std::string_view sql, const Args&... args) {
    return Rows(bound(sql, args...), path_);
  }
  // The same for a statement that returns no rows.
  template <class... Args>
  void run(std::string_view sql, const Args&... args) {
    query(sql, args...).next();
  }
  // The first column of the first row; 0 if there is no row.
  std::int64_t integer(std::string_view sql);
  template <class... Args>
  std::int64_t integer(std::string_view sql, const Args&... args) {
    Rows rows = query(sql, args...);
    return rows.next() ? rows.integer(0) : 0;
  }
  std::int64_t last_id() const { return sqlite3_last_insert_rowid(handle_); }

 private:
  template <class... Args>
  sqlite3_stmt* bound(std::string_view sql, [[maybe_unused]] const Args&... args) {
    sqlite3_stmt* statement = prepare(sql);
    int position = 0;
    (bind(statement, ++position, args), ...);
    return statement;
  }
  static void bind(sqlite3_stmt* statement, int position, std::string_view value);
  template <class Integer>
  requires std::is_integral_v<Integer>
  static void bind(sqlite3_stmt* statement, int position, Integer value) {
    sqlite3_bind_int64(statement, position, static_cast<std::int64_t>(value));
  }
  sqlite3_stmt* prepare(std::string_view sql);
  void close();

  const std::string path_;
  sqlite3* handle_ = nullptr;
  std::map<std::string, sqlite3_stmt*, std::less<>> statements_;
};

// A transaction (BEGIN IMMEDIATE). The destructor rolls it back unless commit() was called.
class SqliteTransaction {
 public:
  explicit SqliteTransaction(Sqlite& database);
  ~SqliteTransaction();
  SqliteTransaction(const SqliteTransaction&) = delete;
  SqliteTransaction& operator=(const SqliteTransaction&) = delete;
  void commit();

 private:
  Sqlite* database_;
};

}  // namespace fuzz
