#include "traces/explain/table_rows.h"

#include <algorithm>
#include <map>

#include "system/text/text.h"
#include "traces/story/in_order.h"
#include "traces/story/subject.h"

namespace run_diff {
namespace {

// The cells that differ, or all of a new row.
std::string change_words(const story::Table& table, const std::vector<std::string>& before,
                         const story::Table::Row& row) {
  if (row.cells.empty()) {
    return row.key + " is removed";
  }
  std::vector<std::string> parts;
  for (std::size_t i = 0; i < std::min(row.cells.size(), table.columns.size()); ++i) {
    const bool is_known = i < before.size();
    if (row.cells[i] != (is_known ? before[i] : row.key)) {
      parts.push_back(fmt::format("{} {}{}", table.columns[i], row.cells[i],
                                  is_known ? " (was " + before[i] + ")" : ""));
    }
  }
  return parts.empty() ? "" : fmt::format("{}: {}", row.key, fmt::join(parts, ", "));
}

}  // namespace

std::vector<Timeline::Row> changes_of_named_rows(const story::Story& story,
                                                 const story::Violation& violation,
                                                 std::size_t most) {
  const auto is_named = [&](const std::string& key) {
    return std::ranges::count(violation.named, key) != 0 ||
           (key.find_first_of("0123456789[") != std::string::npos &&
            key.find_first_not_of("0123456789") != std::string::npos &&
            story::names(violation.what, key));
  };
  std::vector<Timeline::Row> rows;
  const auto& tables = story.narration.tables;
  for (const story::Table& table : tables ? tables(story) : std::vector<story::Table>()) {
    std::map<std::string, std::vector<std::string>> cells;
    for (const story::Table::Row& row : table.rows) {
      if (row.at_us > violation.at_us || !is_named(row.key)) {
        continue;
      }
      Timeline::Row change;
      change.at_us = row.at_us;
      change.kind = "table";
      change.who = table.title;
      change.what = change_words(table, cells[row.key], row);
      cells[row.key] = row.cells;
      if (!change.what.empty()) {
        rows.push_back(std::move(change));
      }
    }
  }
  story::in_order(rows, &Timeline::Row::at_us);
  rows.erase(rows.begin(), rows.end() - static_cast<std::ptrdiff_t>(std::min(most, rows.size())));
  return rows;
}

}  // namespace run_diff
