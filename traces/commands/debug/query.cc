#include "traces/commands/debug/query.h"

#include <memory>

#include "system/input/options.h"
#include "system/sqlite/connection.h"
#include "system/text/text.h"

namespace commands::debug {
namespace {

constexpr int kStepsMax = 100'000'000;  // of SQLite's virtual machine
constexpr std::size_t kAnswerMax_bytes = 16 << 20;

std::string cell_of(const sqlite::Query& row, int column) {
  const int type = row.type(column);
  const std::string text = row.text(column);
  return type == SQLITE_NULL ? "NULL"
         : type == SQLITE_BLOB
             ? fmt::format("x'{:02x}'",
                           fmt::join(std::vector<unsigned char>(text.begin(), text.end()), ""))
             : input::harmless(text);
}

int refuse_other_files(void*, int action, const char*, const char*, const char*, const char*) {
  return action == SQLITE_ATTACH ? SQLITE_DENY : SQLITE_OK;
}

[[noreturn]] void refuse_query(sqlite3* handle, std::string_view /*sql*/) {
  const int code = sqlite3_errcode(handle);
  throw std::runtime_error(code == SQLITE_CANTOPEN    ? "there is no such database at this moment"
                           : code == SQLITE_INTERRUPT ? "the query takes too long"
                                                      : sqlite3_errmsg(handle));
}

// Errors: std::runtime_error.
std::string table_of(const std::string& file, const std::string& sql) {
  sqlite::Connection database(refuse_query);
  database.open(file, SQLITE_OPEN_READWRITE, "unix");
  database.execute("PRAGMA synchronous = OFF");
  sqlite3_set_authorizer(database.native_handle(), refuse_other_files, nullptr);
  sqlite3_progress_handler(database.native_handle(), kStepsMax, [](void*) { return 1; }, nullptr);
  std::string_view rest;
  sqlite::Query row = database.query_once(sql, &rest);
  if (row.columns() == 0 || !row.only_reads() ||
      rest.find_first_not_of("; \t") != std::string_view::npos) {
    throw std::runtime_error("expected one statement that only reads");
  }
  std::string text;
  const auto add_line = [&](const auto& cell) {
    for (int column = 0; column < row.columns(); ++column) {
      text += (column == 0 ? "  " : " | ") + cell(column);
    }
    text += "\n";
  };
  add_line([&](int column) { return input::harmless(row.name(column)); });
  while (row.step()) {
    if (text.size() >= kAnswerMax_bytes) {
      throw std::runtime_error("expected an answer of at most 16 MiB");
    }
    add_line([&](int column) { return cell_of(row, column); });
  }
  return text;
}

}  // namespace

Answer query(const std::string& file, const std::string& sql) {
  try {
    return {table_of(file, sql)};
  } catch (const std::runtime_error& error) {
    return {error.what(), true};
  }
}

}  // namespace commands::debug
