// What each commit of a run has changed, found by reading the database after each. So it also has
// what triggers, cascades and functions have done.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "properties/rows/table.h"

namespace rows {

struct Change {
  std::size_t table = 0;  // in History::start
  Row before = {};        // empty: it is inserted
  Row after = {};         // empty: it is deleted
  // When it was read, and the connection that had just committed. 0: that is not known.
  std::int64_t at_us = 0;
  std::uint64_t connection = 0;

  const Row& latest() const { return after.empty() ? before : after; }
};

struct History {
  // When the clients began. A table that is too large to read has no rows and no changes.
  Tables start;
  std::vector<std::string> machines;  // of each table
  std::vector<Change> changes;        // in their order
  Tables end;                         // as `start`
  bool is_cut_short = false;          // the last changes are not told apart by their commits

  // Notes a reading of some of the tables of a machine. A table that it sees for the first time
  // goes into `start`.
  void add(const std::string& machine, Tables tables, std::int64_t at_us, std::uint64_t connection);
};

faults::Json to_json(const History& history);
History history_from(const faults::Json& json);

}  // namespace rows
