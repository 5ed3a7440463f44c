#include "traces/compose/init/schema_files.h"

#include <algorithm>
#include <array>
#include <cctype>
#include <map>
#include <span>

#include "simnet/calls/bytes.h"
#include "simnet/calls/sql_tokens.h"
#include "traces/compose/init/repository.h"

namespace compose {
namespace {

constexpr std::array kNounsOfTrade{"balance", "booking", "coupon",  "credit",  "inventor",
                                   "invoice", "order",   "payment", "refund",  "reservation",
                                   "sale",    "seat",    "stock",   "voucher", "wallet"};
// A table such as `products` or `events` is known by one of these in the name of a column.
constexpr std::array kNounsOfColumns{"balance", "inventor", "seats", "stock"};
// Rows that record attempts differ between correct runs.
constexpr std::array kNounsOfRecords{"activity", "attempt", "audit", "histor", "_log", "session"};

struct CreatedTable {
  std::set<std::string> referenced;  // by its foreign keys
  std::set<std::string> columns;     // and the first words of its constraints
};
using CreatedTables = std::map<std::string, CreatedTable>;

bool has_one_of(const std::string& name, std::span<const char* const> nouns) {
  const std::string lower = calls::lower_case(name);
  return std::ranges::any_of(nouns,
                             [&](const char* it) { return lower.find(it) != std::string::npos; });
}

bool is_likely_table(const std::string& name, const CreatedTable& table) {
  const auto is_an_amount = [](const std::string& it) {
    return has_one_of(it, kNounsOfColumns) && !calls::lower_case(it).ends_with("_id");
  };
  const auto is_of_orders = [](const std::string& it) {
    return calls::lower_case(it).starts_with("order");
  };
  const auto is_plain = [](unsigned char c) { return std::isalnum(c) != 0 || c == '_'; };
  return std::ranges::all_of(name, is_plain) &&
         (has_one_of(name, kNounsOfTrade) || std::ranges::any_of(table.referenced, is_of_orders) ||
          std::ranges::any_of(table.columns, is_an_amount)) &&
         !has_one_of(name, kNounsOfRecords);
}

// Each is the last name before the parenthesis or AS that follows CREATE TABLE.
void add_created_tables(const std::string& text, CreatedTables& tables) {
  const bool is_mysql = text.find('`') != std::string::npos;
  calls::Tokens tokens(text, is_mysql ? calls::Dialect::mysql : calls::Dialect::postgres);
  std::string previous;
  std::string created;  // by the present statement
  bool is_in_head = false;
  bool begins_column = false;
  while (const std::optional<calls::Token> token = tokens.next()) {
    const std::string word = calls::upper_case(token->text);
    if (is_in_head && (word == "(" || word == "AS" || word == ";")) {
      is_in_head = false;
      tables[created = previous];
    } else if (calls::upper_case(previous) == "CREATE_TABLE") {
      tables[std::string(token->content)];
    } else if (calls::upper_case(previous) == "REFERENCES" && !created.empty()) {
      tables[created].referenced.emplace(token->content);
    } else if (begins_column && !created.empty()) {
      tables[created].columns.emplace(token->content);
    }
    begins_column = word == "(" || word == ",";
    created = word == ";" ? "" : created;
    is_in_head = is_in_head || (word == "TABLE" && calls::upper_case(previous) == "CREATE");
    previous = token->content;
  }
}

}  // namespace

std::set<std::string> likely_tables(const std::filesystem::path& folder) {
  constexpr std::size_t kRead_bytes = std::size_t{4} << 20;  // of each file
  CreatedTables tables;
  for (const std::filesystem::path& file : own_files_in(folder)) {
    if (file.extension() == ".sql" || file.filename() == "schema.rb") {
      add_created_tables(beginning_of(folder / file, kRead_bytes), tables);
    }
  }
  std::set<std::string> likely;
  for (const auto& [name, table] : tables) {
    if (is_likely_table(name, table)) {
      likely.insert(name);
    }
  }
  return likely;
}

}  // namespace compose
