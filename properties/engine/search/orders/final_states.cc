#include "properties/engine/search/orders/final_states.h"

#include <algorithm>
#include <ranges>

#include "properties/rows/clients.h"
#include "properties/rows/difference.h"
#include "simnet/calls/bytes.h"

namespace orders {
namespace {

// As in `"number": 2` for the name "number".
void mask_numbers_named(const std::string& name, std::string& json) {
  const std::string key = '"' + name + "\":";
  for (std::size_t at = json.find(key); at != std::string::npos; at = json.find(key, at + 1)) {
    const std::size_t begin = std::min(json.find_first_not_of(" \"", at + key.size()), json.size());
    const std::size_t end = std::min(json.find_first_not_of("0123456789", begin), json.size());
    if (end > begin && end < json.size() &&
        std::string_view("\",}").find(json[end]) != std::string_view::npos) {
      json.replace(begin, end - begin, rows::kMasked);
    }
  }
}

// The order in which ids are generated does not count, and a program may copy rows into JSON.
rows::Tables without_copied_ids(rows::Tables tables) {
  std::set<std::string> names;
  for (const rows::Table& table : tables) {
    for (const rows::Column& column : table.columns) {
      if (column.is_generated) {
        names.insert(column.name);
      }
    }
  }
  for (rows::Table& table : tables) {
    for (rows::Value& value : std::views::join(table.rows)) {
      if (!value || !(value->starts_with('{') || value->starts_with('['))) {
        continue;
      }
      for (const std::string& name : names) {
        mask_numbers_named(name, *value);
      }
    }
  }
  return tables;
}

}  // namespace

bool FinalStates::are_equal(const State& a, const State& b) {
  if (a.printed != b.printed) {
    return false;
  }
  rows::Tables ours;
  rows::Tables theirs;
  for (const rows::Table& table : a.tables) {
    const rows::Table* const other = find_table(b.tables, table.name);
    if ((a.written.contains(table.name) || b.written.contains(table.name)) && other != nullptr &&
        other->columns == table.columns) {
      ours.push_back(table);
      theirs.push_back(*other);
    }
  }
  if (ours == theirs) {
    return true;
  }
  rows::Tables without_rows = a.tables;
  for (rows::Table& table : without_rows) {
    table.rows.clear();
  }
  rows::Renaming renaming(without_rows);
  if (distance(renaming, ours, theirs) == 0) {
    return true;
  }
  renaming.learn_of_shifted_ids(ours, theirs);
  return distance(renaming, ours, theirs) == 0;
}

std::size_t FinalStates::number_of(const Record& record) {
  State state{.printed = rows::without_tokens(record.final_state),
              .tables = without_copied_ids(rows::tables_from(record.final_rows)),
              .written = record.written_tables};
  const auto found =
      std::ranges::find_if(states_, [&](const State& it) { return are_equal(it, state); });
  const auto number = static_cast<std::size_t>(found - states_.begin());
  if (found == states_.end()) {
    states_.push_back(std::move(state));
  }
  return number;
}

std::set<std::string> written_among(const rows::Tables& tables, const calls::Footprint& touches) {
  using enum calls::Protocol;
  std::set<std::string> names;
  for (const rows::Table& table : tables) {
    const std::string name = calls::lower_case(table.name.substr(table.name.rfind('.') + 1));
    const auto may_write = [&](const calls::Touch& it) {
      const bool names_it = it.store == redis
                                ? name == rows::kRedisTable
                                : it.store == sqlite || it.name.empty() || it.name == name;
      return it.mode != calls::Mode::read && names_it;
    };
    if (std::ranges::any_of(touches, may_write)) {
      names.insert(table.name);
    }
  }
  return names;
}

}  // namespace orders
