#include "properties/rows/table.h"

#include <algorithm>
#include <charconv>
#include <set>
#include <tuple>
#include <utility>

#include "simnet/calls/bytes.h"
#include "system/text/json_text.h"
#include "system/text/text.h"

namespace rows {
namespace {

std::string as_text(std::string bytes) {
  const auto is_ascii = [](unsigned char c) { return c > 0 && c <= '~'; };
  if (std::ranges::all_of(bytes, is_ascii) ||
      (bytes.find('\0') == std::string::npos && traces::legible(bytes) == bytes)) {
    return bytes;
  }
  std::string hex = "\\x";
  for (const char byte : bytes) {
    hex += fmt::format("{:02x}", static_cast<unsigned char>(byte));
  }
  return hex;
}

auto members_of(auto& column) {
  return std::tie(column.name, column.is_time, column.is_generated, column.referenced_table,
                  column.referenced_column);
}

}  // namespace

std::optional<double> number_in(const Value& value) {
  double number = 0;
  const std::string text = value.value_or("");
  const auto [end, error] = std::from_chars(text.data(), std::to_address(text.end()), number);
  return error == std::errc() && end == std::to_address(text.end()) ? std::optional(number)
                                                                    : std::nullopt;
}

std::size_t Table::column(std::string_view wanted) const {
  return static_cast<std::size_t>(std::ranges::find(columns, wanted, &Column::name) -
                                  columns.begin());
}

Row Table::key_of(const Row& row) const {
  if (key.empty()) {
    return row;
  }
  Row values;
  for (const std::size_t index : key) {
    values.push_back(row[index]);
  }
  return values;
}

const Table* find_table(const Tables& tables, std::string_view name) {
  auto found = std::ranges::find(tables, name, &Table::name);
  if (found == tables.end()) {
    found = std::ranges::find(tables, calls::lower_case(name),
                              [](const Table& it) { return calls::lower_case(it.name); });
  }
  return found == tables.end() ? nullptr : &*found;
}

void describe_by(const Table& source, Table& result) {
  for (Column& column : result.columns) {
    if (const std::size_t at = source.column(column.name); at < source.columns.size()) {
      column = source.columns[at];
    }
  }
  for (const std::size_t part : source.key) {
    result.key.push_back(result.column(source.columns[part].name));
  }
  std::set<Row> keys;
  const auto is_new = [&](const Row& row) { return keys.insert(result.key_of(row)).second; };
  if (std::ranges::count(result.key, result.columns.size()) > 0 ||
      !std::ranges::all_of(result.rows, is_new)) {
    result.key.clear();
  }
}

Table projection_of(const Table& source, const Table& result) {
  Table like{.name = result.name, .columns = result.columns, .key = result.key};
  for (std::size_t r = 0; r < source.rows.size() && !like.key.empty(); ++r) {
    Row& row = like.rows.emplace_back();
    for (const Column& column : like.columns) {
      const std::size_t at = source.column(column.name);
      row.push_back(at < source.columns.size() ? source.rows[r][at] : Value());
    }
  }
  return like;
}

void TableFiller::add(Row row) {
  for (const Value& value : row) {
    bytes_ += value ? value->size() : 0;
  }
  if (table_.rows.size() == kRowsLimit || bytes_ > kResultLimit_bytes) {
    table_.is_incomplete = true;
    return;
  }
  for (Value& value : row) {
    if (value) {
      value = as_text(std::move(*value));
    }
  }
  row.resize(table_.columns.size());
  table_.rows.push_back(std::move(row));
}

faults::Json json_of_row(const Row& row) {
  return traces::json_list(
      row, [](const Value& value) { return value ? faults::Json(*value) : faults::Json(); });
}

Row row_from(const faults::Json& json) {
  Row row;
  for (const faults::Json& value : json) {
    row.push_back(value.is_null() ? Value() : Value(value.get<std::string>()));
  }
  return row;
}

faults::Json to_json(const Tables& tables) {
  return traces::json_list(tables, [](const Table& table) {
    const auto json_of_column = [](const Column& it) { return faults::Json(members_of(it)); };
    return faults::Json::array(
        {table.name, traces::json_list(table.columns, json_of_column), table.key, table.has_trigger,
         traces::json_list(table.rows, json_of_row), table.is_incomplete, table.sql_name});
  });
}

Tables tables_from(const faults::Json& json) {
  Tables tables;
  for (const faults::Json& members : json) {
    Table& table = tables.emplace_back(Table{.name = members.at(0),
                                             .key = members.at(2),
                                             .has_trigger = members.at(3),
                                             .is_incomplete = members.at(5),
                                             .sql_name = members.at(6)});
    for (const faults::Json& column : members.at(1)) {
      std::size_t next = 0;
      std::apply([&](auto&... each) { (column.at(next++).get_to(each), ...); },
                 members_of(table.columns.emplace_back()));
    }
    for (const faults::Json& values : members.at(4)) {
      table.rows.push_back(row_from(values));
    }
  }
  return tables;
}

}  // namespace rows
