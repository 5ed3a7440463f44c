#include "properties/rows/history.h"

#include <algorithm>
#include <map>
#include <utility>

namespace rows {
namespace {

// Without a key, a single row that goes while another comes is taken for an update.
std::vector<Change> changes_between(const Table& before, const Table& after) {
  std::multimap<Row, const Row*> old_rows;
  for (const Row& row : before.rows) {
    old_rows.emplace(before.key_of(row), &row);
  }
  std::vector<Change> changes;
  for (const Row& row : after.rows) {
    const auto old = old_rows.find(after.key_of(row));
    if (old == old_rows.end()) {
      changes.push_back({.after = row});
      continue;
    }
    if (*old->second != row) {
      changes.push_back({.before = *old->second, .after = row});
    }
    old_rows.erase(old);
  }
  if (after.key.empty() && changes.size() == 1 && old_rows.size() == 1) {
    changes.front().before = *old_rows.begin()->second;
    return changes;
  }
  for (const auto& [key, row] : old_rows) {
    changes.push_back({.before = *row});
  }
  return changes;
}

}  // namespace

void History::add(const std::string& machine, Tables tables, std::int64_t at_us,
                  std::uint64_t connection) {
  for (Table& table : tables) {
    std::size_t index = 0;
    while (index < start.size() &&
           (start[index].name != table.name || machines[index] != machine)) {
      ++index;
    }
    if (index == start.size()) {
      start.push_back(table);
      machines.push_back(machine);
      end.push_back(std::move(table));
    } else if (table.is_incomplete || end[index].is_incomplete ||
               table.columns != end[index].columns) {
      start[index].is_incomplete = end[index].is_incomplete = true;
    } else {
      for (Change& change : changes_between(end[index], table)) {
        change.table = index;
        change.at_us = at_us;
        change.connection = connection;
        changes.push_back(std::move(change));
      }
      end[index] = std::move(table);
    }
  }
}

faults::Json to_json(const History& history) {
  faults::Json changes = faults::Json::array();
  for (const Change& it : history.changes) {
    changes.push_back(faults::Json::array(
        {it.table, json_of_row(it.before), json_of_row(it.after), it.at_us, it.connection}));
  }
  return faults::Json::array({to_json(history.start), history.machines, std::move(changes),
                              to_json(history.end), history.is_cut_short});
}

History history_from(const faults::Json& json) {
  History history{.start = tables_from(json.at(0)),
                  .machines = json.at(1),
                  .changes = {},
                  .end = tables_from(json.at(3)),
                  .is_cut_short = json.at(4)};
  for (const faults::Json& it : json.at(2)) {
    history.changes.push_back({.table = it.at(0),
                               .before = row_from(it.at(1)),
                               .after = row_from(it.at(2)),
                               .at_us = it.at(3),
                               .connection = it.at(4)});
  }
  return history;
}

}  // namespace rows
