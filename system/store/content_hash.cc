#include "system/store/content_hash.h"

#include <xxhash.h>

#include <algorithm>
#include <bit>
#include <memory>
#include <string>
#include <vector>

namespace store {
namespace {

// Encodes values so that no two contents have the same encoding: numbers with the least significant
// byte first, and lengths before bytes.
class Hasher {
 public:
  Hasher() : state_(XXH3_createState(), XXH3_freeState) {
    if (state_ == nullptr) {
      fail(nullptr, "cannot hash a database");
    }
    XXH3_64bits_reset(state_.get());
  }

  void number(std::uint64_t value) {
    for (int shift = 0; shift < 64; shift += 8) {
      buffer_.push_back(static_cast<char>(value >> shift));
    }
  }
  void tag(char kind) { buffer_.push_back(kind); }
  void bytes(std::string_view value) {
    number(value.size());
    buffer_ += value;
  }
  void flush() {
    XXH3_64bits_update(state_.get(), buffer_.data(), buffer_.size());
    buffer_.clear();
  }
  std::uint64_t value() {
    flush();
    return XXH3_64bits_digest(state_.get());
  }

 private:
  std::unique_ptr<XXH3_state_t, XXH_errorcode (*)(XXH3_state_t*)> state_;
  std::string buffer_;  // of the row at hand
};

void add_value(Hasher& hasher, const Query& row, int column) {
  const int type = row.type(column);
  hasher.tag(static_cast<char>(type));
  if (type == SQLITE_INTEGER) {
    hasher.number(row.natural(column));
  } else if (type == SQLITE_FLOAT) {
    const double value = row.real(column);
    hasher.number(std::bit_cast<std::uint64_t>(value == 0 ? 0.0 : value));  // no -0
  } else if (type != SQLITE_NULL) {
    hasher.bytes(row.view(column));
  }
}

void add_row(Hasher& hasher, const Query& row) {
  for (int column = 0, columns = row.columns(); column < columns; ++column) {
    add_value(hasher, row, column);
  }
  hasher.flush();
}

std::string in_quotes(std::string_view name) {
  std::string out = "\"";
  for (const char c : name) {
    out += c == '"' ? "\"\"" : std::string(1, c);
  }
  return out + '"';
}

struct Column {
  std::string name;
  bool not_null;
  std::int64_t key;  // place in the primary key, from 1; 0: no part of it
};

std::vector<Column> columns_of(Database& database, const std::string& table) {
  std::vector<Column> columns;
  Query query =
      database.query("SELECT name, \"notnull\", pk FROM pragma_table_info(?1) ORDER BY cid", table);
  while (query.step()) {
    columns.push_back({query.text(0), query.integer(1) != 0, query.integer(2)});
  }
  return columns;
}

// Orders rows by the primary key, which needs no sorting. Where there is no primary key, or one
// that may hold several NULLs, all columns follow as further terms, so that only equal rows can
// tie.
std::string select(const std::string& table, std::vector<Column> columns) {
  std::string list;
  std::string all;
  for (const Column& column : columns) {
    const std::string name = in_quotes(column.name);
    list += (list.empty() ? "" : ",") + name;
    all += "," + name + " COLLATE BINARY,typeof(" + name + ")";
  }
  std::erase_if(columns, [](const Column& column) { return column.key == 0; });
  std::ranges::sort(columns, {}, &Column::key);
  std::string order;
  for (const Column& column : columns) {
    order += "," + in_quotes(column.name);
  }
  if (columns.empty() || !std::ranges::all_of(columns, &Column::not_null)) {
    order += all;
  }
  return "SELECT " + list + " FROM main." + in_quotes(table) + " ORDER BY " + order.substr(1);
}

std::vector<std::string> tables_of(Database& database) {
  std::vector<std::string> tables;
  Query query = database.query(
      "SELECT name FROM sqlite_schema WHERE type = 'table' AND rootpage > 0 ORDER BY name");
  while (query.step()) {
    tables.push_back(query.text(0));
  }
  return tables;
}

void add_rows(Hasher& hasher, Database& database, const std::string& sql) {
  Query rows = database.query_once(sql);
  std::uint64_t count = 0;
  for (; rows.step(); ++count) {
    add_row(hasher, rows);
  }
  hasher.number(count);
}

}  // namespace

std::uint64_t content_hash(Database& database) {
  Hasher hasher;
  add_rows(hasher, database, "PRAGMA user_version");
  add_rows(hasher, database,
           "SELECT type, name, tbl_name, sql FROM sqlite_schema WHERE sql IS NOT NULL "
           "ORDER BY name, type");
  for (const std::string& table : tables_of(database)) {
    add_rows(hasher, database, select(table, columns_of(database, table)));
  }
  return hasher.value();
}

}  // namespace store
