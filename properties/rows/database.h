// A session with one database of a guest. It sees committed rows, and cannot write.
#pragma once

#include <cstdint>
#include <stdexcept>
#include <string>

#include "properties/rows/table.h"

namespace rows {

// Redis is copied into a database of SQLite (redis.h).
enum class Engine : std::uint8_t { postgres, mysql, sqlite };

// The rows cannot be read. That may be a limit of drawproof, such as a login that it cannot make.
struct Unreadable : std::runtime_error {
  using std::runtime_error::runtime_error;
};

// The database is the cause: it takes no connection, does not respond, or is corrupt.
struct Unavailable : Unreadable {
  using Unreadable::Unreadable;
};

// The reading has used up its CPU time, or its steps of SQLite.
struct TooSlow : Unreadable {
  using Unreadable::Unreadable;
};

// The database has refused a query, with this message. The session can go on.
struct QueryError : std::runtime_error {
  QueryError(const std::string& message, bool lacks_table)
      : std::runtime_error(message), is_missing_table(lacks_table) {}
  bool is_missing_table;  // or this user may not see it
};

class Database {
 public:
  Database() = default;
  Database(const Database&) = delete;
  Database& operator=(const Database&) = delete;
  virtual ~Database() = default;

  virtual Engine engine() const = 0;
  // `sql`: one statement. Errors: QueryError, Unreadable.
  virtual Table query(const std::string& sql) = 0;
};

}  // namespace rows
