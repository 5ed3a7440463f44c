#include "system/sqlite/connection.h"

#include <xxhash.h>

#include <stdexcept>

namespace sqlite {
namespace {

thread_local std::uint64_t steps_so_far = 0;

}  // namespace

std::uint64_t steps() { return steps_so_far; }

Query::~Query() {
  if (!is_cached_) {
    sqlite3_finalize(statement_);
  } else if (statement_ != nullptr) {
    constexpr int kReset = 1;
    steps_so_far += static_cast<std::uint64_t>(
        sqlite3_stmt_status(statement_, SQLITE_STMTSTATUS_VM_STEP, kReset));
    sqlite3_reset(statement_);
    sqlite3_clear_bindings(statement_);
  }
}

void Query::fail() const {
  const char* const sql = sqlite3_sql(statement_);
  connection_->fail_(connection_->handle_, sql == nullptr ? "" : sql);
}

bool Query::step() {
  const int code = sqlite3_step(statement_);
  if (code == SQLITE_ROW) {
    return true;
  }
  if (code != SQLITE_DONE) {
    fail();
  }
  return false;
}

void Query::restart_with(std::span<const std::optional<std::string>> values) {
  sqlite3_reset(statement_);
  sqlite3_clear_bindings(statement_);
  for (int position = 1; const std::optional<std::string>& value : values) {
    if (value) {
      bind(position, *value, true);
    }
    ++position;
  }
}

std::string_view Query::view(int column) const {
  const void* const bytes = sqlite3_column_blob(statement_, column);
  if (bytes == nullptr) {
    if (sqlite3_errcode(connection_->handle_) == SQLITE_NOMEM) {
      fail();
    }
    return {};
  }
  return {static_cast<const char*>(bytes),
          static_cast<std::size_t>(sqlite3_column_bytes(statement_, column))};
}

std::vector<std::string> Query::texts() const {
  std::vector<std::string> all(static_cast<std::size_t>(columns()));
  for (int column = 0; std::string & text : all) {
    text = view(column++);
  }
  return all;
}

std::vector<std::string> Query::all_texts() {
  return all([](const Query& row) { return row.text(0); });
}

void Query::bind(int position, std::int64_t value, bool /*copied*/) {
  if (sqlite3_bind_int64(statement_, position, value) != SQLITE_OK) {
    fail();
  }
}

void Query::bind(int position, std::string_view value, bool copied) {
  // A null pointer would bind NULL; an empty view may hold one.
  const char* bytes = value.data() != nullptr ? value.data() : "";
  if (sqlite3_bind_text64(statement_, position, bytes, value.size(),
                          copied ? SQLITE_TRANSIENT : SQLITE_STATIC, SQLITE_UTF8) != SQLITE_OK) {
    fail();
  }
}

void Connection::open(const std::string& path, int flags, const char* vfs) {
  if (sqlite3_open_v2(path.c_str(), &handle_, flags, vfs) != SQLITE_OK) {
    fail_(handle_, "");
  }
}

void Connection::close() {
  for (const auto& [hash, statement] : std::exchange(statements_, {})) {
    sqlite3_finalize(statement.handle);
  }
  recent_ = {};
  sqlite3_close_v2(std::exchange(handle_, nullptr));
}

Query Connection::query_once(std::string_view sql, std::string_view* rest) {
  sqlite3_stmt* statement = nullptr;
  const char* end = nullptr;
  if (sqlite3_prepare_v2(handle_, sql.data(), static_cast<int>(sql.size()), &statement, &end) !=
      SQLITE_OK) {
    fail_(handle_, sql);
  }
  if (rest != nullptr) {
    *rest = sql.substr(static_cast<std::size_t>(end - sql.data()));
  }
  return {*this, statement, false};
}

std::optional<std::string> Connection::busy_statement() const {
  for (const auto& [hash, statement] : statements_) {
    if (sqlite3_stmt_busy(statement.handle) != 0) {
      return statement.text;
    }
  }
  return std::nullopt;
}

void Connection::execute(const char* sql) {
  if (sqlite3_exec(handle_, sql, nullptr, nullptr, nullptr) != SQLITE_OK) {
    fail_(handle_, sql);
  }
}

void Connection::run_with(std::string_view sql, std::span<const std::string> values) {
  Query query(*this, prepare(sql), true);
  int position = 0;
  for (const std::string& value : values) {
    query.bind(++position, value, false);
  }
  query.step();
}

sqlite3_stmt* Connection::prepare(std::string_view sql) {
  const Statement*& recent =
      recent_[reinterpret_cast<std::uintptr_t>(sql.data()) / alignof(void*) % recent_.size()];
  if (recent != nullptr && recent->text == sql) {
    return recent->handle;
  }
  Statement& statement = statements_[XXH3_64bits(sql.data(), sql.size())];
  if (statement.handle != nullptr) {
    if (statement.text != sql) {
      throw std::logic_error("two statements have one hash: " + statement.text);
    }
    recent = &statement;
    return statement.handle;
  }
  if (sqlite3_prepare_v3(handle_, sql.data(), static_cast<int>(sql.size()),
                         SQLITE_PREPARE_PERSISTENT, &statement.handle, nullptr) != SQLITE_OK) {
    fail_(handle_, sql);
  }
  statement.text = sql;
  return statement.handle;
}

Transaction::Transaction(Connection& connection) : connection_(&connection) {
  connection.run("BEGIN IMMEDIATE");
}

void Transaction::commit() {
  connection_->run("COMMIT");
  connection_ = nullptr;
}

bool Transaction::roll_back() noexcept {
  Connection* const connection = std::exchange(connection_, nullptr);
  return connection != nullptr && sqlite3_exec(connection->native_handle(), "ROLLBACK", nullptr,
                                               nullptr, nullptr) == SQLITE_OK;
}

}  // namespace sqlite
