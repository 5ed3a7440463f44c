#include "traces/commands/debug/query.h"

#include <sqlite3.h>

#include <memory>

#include "system/input/options.h"
#include "system/text/text.h"

namespace commands::debug {
namespace {

constexpr int kStepsMax = 100'000'000;  // of SQLite's virtual machine
constexpr std::size_t kAnswerMax_bytes = 16 << 20;

std::string cell_of(sqlite3_stmt* row, int column) {
  const int type = sqlite3_column_type(row, column);
  const auto* const bytes = static_cast<const char*>(sqlite3_column_blob(row, column));
  const auto size = static_cast<std::size_t>(sqlite3_column_bytes(row, column));
  const std::string text(bytes == nullptr ? "" : bytes, size);
  return type == SQLITE_NULL ? "NULL"
         : type == SQLITE_BLOB
             ? fmt::format("x'{:02x}'",
                           fmt::join(std::vector<unsigned char>(text.begin(), text.end()), ""))
             : input::harmless(text);
}

int refuse_other_files(void*, int action, const char*, const char*, const char*, const char*) {
  return action == SQLITE_ATTACH ? SQLITE_DENY : SQLITE_OK;
}

}  // namespace

Answer query(const std::string& file, const std::string& sql) {
  sqlite3* opened = nullptr;
  const int status = sqlite3_open_v2(file.c_str(), &opened, SQLITE_OPEN_READWRITE, "unix");
  const std::unique_ptr<sqlite3, decltype(&sqlite3_close)> database(opened, sqlite3_close);
  const auto failure = [&] { return Answer{sqlite3_errmsg(opened), true}; };
  if (status != SQLITE_OK) {
    return {"there is no such database at this moment", true};
  }
  sqlite3_exec(opened, "PRAGMA synchronous = OFF", nullptr, nullptr, nullptr);
  sqlite3_set_authorizer(opened, refuse_other_files, nullptr);
  sqlite3_progress_handler(opened, kStepsMax, [](void*) { return 1; }, nullptr);
  sqlite3_stmt* row = nullptr;
  const char* rest = nullptr;
  if (sqlite3_prepare_v2(opened, sql.c_str(), -1, &row, &rest) != SQLITE_OK) {
    return failure();
  }
  const std::unique_ptr<sqlite3_stmt, decltype(&sqlite3_finalize)> statement(row, sqlite3_finalize);
  if (row == nullptr || sqlite3_stmt_readonly(row) == 0 ||
      std::string_view(rest).find_first_not_of("; \t") != std::string_view::npos) {
    return {"expected one statement that only reads", true};
  }
  std::string text;
  const auto add_line = [&](const auto& cell) {
    for (int column = 0; column < sqlite3_column_count(row); ++column) {
      text += (column == 0 ? "  " : " | ") + cell(column);
    }
    text += "\n";
  };
  add_line([&](int column) { return input::harmless(sqlite3_column_name(row, column)); });
  int step = sqlite3_step(row);
  for (; step == SQLITE_ROW && text.size() < kAnswerMax_bytes; step = sqlite3_step(row)) {
    add_line([&](int column) { return cell_of(row, column); });
  }
  return step == SQLITE_DONE        ? Answer{text}
         : step == SQLITE_ROW       ? Answer{"expected an answer of at most 16 MiB", true}
         : step == SQLITE_INTERRUPT ? Answer{"the query takes too long", true}
                                    : failure();
}

}  // namespace commands::debug
