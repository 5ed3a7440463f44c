#include "simnet/calls/known_rows.h"

#include <algorithm>

namespace calls {
namespace {

std::optional<KnownRows::Values> values_of_cell(const Value& cell) {
  if (!cell) {
    return KnownRows::Values();
  }
  const std::optional<std::string> value = comparable_value({Token::Kind::literal, *cell});
  return value ? std::optional(KnownRows::Values{*value}) : std::nullopt;
}

bool may_have(const KnownRows::Row& row, const RowValues& wanted) {
  return std::ranges::all_of(wanted, [&](const auto& it) {
    const auto cell = row.find(it.first);
    const auto is_wanted = [&](const std::string& value) { return may_be_equal(value, it.second); };
    return cell == row.end() ? it.second != kNoValue : std::ranges::any_of(cell->second, is_wanted);
  });
}

}  // namespace

void KnownRows::add_table(const std::string& table, const std::vector<std::string>& columns,
                          const std::vector<calls::Row>& rows) {
  std::vector<Row>& known = tables_[table];
  for (const calls::Row& cells : rows) {
    Row& row = known.emplace_back();
    for (std::size_t i = 0; i < columns.size(); ++i) {
      if (std::optional<Values> values = values_of_cell(cells.at(i))) {
        row.emplace(columns[i], std::move(*values));
      }
    }
  }
}

void KnownRows::forget(const std::string& table) { forgotten_.insert(table); }

std::size_t KnownRows::add_row(const std::string& table, const GivenValues& values) {
  std::vector<Row>& rows = tables_.at(table);
  Row& row = rows.emplace_back();
  for (const auto& [column, value] : values) {
    row.try_emplace(column);
  }
  assign(table, rows.size() - 1, values);
  return rows.size() - 1;
}

void KnownRows::assign(const std::string& table, std::size_t place, const GivenValues& values) {
  Row& row = tables_.at(table).at(place);
  for (const auto& [column, value] : values) {
    if (!value) {
      row.erase(column);
    } else if (row.contains(column) && *value != kNoValue) {
      row.at(column).insert(*value);
    }
  }
}

void KnownRows::learn(const std::string& table, std::size_t place, const std::string& column,
                      const Value& cell) {
  if (std::optional<Values> values = values_of_cell(cell)) {
    tables_.at(table).at(place).emplace(column, std::move(*values));
  }
}

KnownRows::Places KnownRows::find(const std::string& table,
                                  const std::vector<RowValues>& alternatives) const {
  const std::vector<Row>& rows = tables_.at(table);
  Places places;
  for (std::size_t i = 0; i < rows.size(); ++i) {
    if (std::ranges::any_of(alternatives,
                            [&](const RowValues& it) { return may_have(rows[i], it); })) {
      places.push_back(i);
    }
  }
  return places;
}

std::optional<KnownRows::Values> KnownRows::values_in(const std::string& table,
                                                      const Places& places,
                                                      const std::string& column) const {
  Values all;
  for (const std::size_t place : places) {
    const Row& row = tables_.at(table).at(place);
    const auto cell = row.find(column);
    if (cell == row.end()) {
      return std::nullopt;
    }
    all.insert(cell->second.begin(), cell->second.end());
  }
  return all;
}

RowValues KnownRows::constant_values(const std::string& table, std::size_t place) const {
  RowValues constant{{kRowIdentity, std::to_string(place)}};
  for (const auto& [column, values] : tables_.at(table).at(place)) {
    if (values.size() <= 1) {
      constant.emplace(column, values.empty() ? kNoValue : *values.begin());
    }
  }
  return constant;
}

}  // namespace calls
