// What a database holds, as data. Values are text, as the database prints them; bytes that are not
// UTF-8 are written as PostgreSQL writes a bytea. They may contain secrets.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "faults/input.h"
#include "simnet/calls/call.h"

namespace rows {

using calls::Row;
using calls::Value;

// Nothing: it is not a number.
std::optional<double> number_in(const Value& value);

// Of one table or result. The rows of a larger table are not read.
inline constexpr std::size_t kRowsLimit = 20'000;
inline constexpr std::size_t kResultLimit_bytes = std::size_t{16} << 20;

struct Column {
  std::string name;
  bool is_time = false;
  bool is_generated = false;  // the database counts or draws its values
  // The target of its foreign key. Empty: it has none.
  std::string referenced_table = {};
  std::string referenced_column = {};

  bool operator==(const Column&) const = default;
};

// Also the result of a query, which has only the names of its columns.
struct Table {
  std::string name;  // with its schema, unless a query finds it without
  std::vector<Column> columns = {};
  std::vector<std::size_t> key = {};  // its primary key, or else a generated column; may be empty
  bool has_trigger = false;
  std::vector<Row> rows = {};
  bool is_incomplete = false;  // it is too large or may not be read, so `rows` lacks some
  std::string sql_name = {};   // quoted

  // columns.size(): it has no such column.
  std::size_t column(std::string_view wanted) const;
  // The values of `key`; without one, the whole row.
  Row key_of(const Row& row) const;
  bool operator==(const Table&) const = default;
};

using Tables = std::vector<Table>;

// Ignores case if no name is equal. Null: there is none.
const Table* find_table(const Tables& tables, std::string_view name);

// Describes the result of a query as its `source` describes the columns of the same name. It gets
// the key too, if that tells its rows apart.
void describe_by(const Table& source, Table& result);
// A table with the name, columns and key of `result`. If it has a key, it has the rows of `source`.
Table projection_of(const Table& source, const Table& result);

// Collects rows up to the limits above.
class TableFiller {
 public:
  // Ownership: `table` outlives it.
  explicit TableFiller(Table& table) : table_(table) {}
  // `row`: as bytes.
  void add(Row row);

 private:
  Table& table_;
  std::size_t bytes_ = 0;
};

faults::Json json_of_row(const Row& row);
Row row_from(const faults::Json& json);
faults::Json to_json(const Tables& tables);
Tables tables_from(const faults::Json& json);

}  // namespace rows
