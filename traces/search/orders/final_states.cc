#include "traces/search/orders/final_states.h"

#include <algorithm>

#include "traces/calls/bytes.h"
#include "traces/rows/clients.h"
#include "traces/rows/difference.h"

namespace orders {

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
              .tables = rows::tables_from(record.final_rows),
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
