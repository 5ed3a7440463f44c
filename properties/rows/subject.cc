#include "properties/rows/subject.h"

#include "system/text/text.h"

namespace rows {

void Subject::add(const std::string& table, const Table& of, const Row& row, const Clean& clean) {
  Item& item = rows.emplace_back(Item{.table = clean(table)});
  for (std::size_t i = 0; i < row.size(); ++i) {
    if (row[i] && !of.columns[i].is_time) {
      item.values.emplace_back(clean(of.columns[i].name), value_words(row[i], clean));
    }
  }
}

faults::Json to_json(const Subject& subject) {
  const auto json_of_item = [](const Subject::Item& it) -> faults::Json {
    const auto json_of_value = [](const auto& value) {
      return faults::Json::array({value.first, value.second});
    };
    return {{"table", it.table}, {"values", traces::json_list(it.values, json_of_value)}};
  };
  return {{"tables", subject.tables}, {"rows", traces::json_list(subject.rows, json_of_item)}};
}

Subject subject_from(const faults::Json& json) {
  try {
    Subject subject{.tables = json.at("tables")};
    for (const faults::Json& item : json.at("rows")) {
      subject.rows.push_back({.table = item.at("table"), .values = item.at("values")});
    }
    return subject;
  } catch (const faults::Json::exception&) {
    return {};
  }
}

}  // namespace rows
