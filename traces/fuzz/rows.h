// Writes those rows of the database that both a running campaign and a merge need.
#pragma once

#include <set>
#include <string>

#include "properties/engine/runs/finding.h"
#include "traces/fuzz/sqlite.h"

namespace fuzz {

// Earlier releases have written fewer of the optional tables.
bool has_table(Sqlite& database, const std::string& name);

// Return the id of the row, and insert the row if there is none.
std::int64_t build_id(Sqlite& database, const std::string& name);
std::int64_t scenario_id(Sqlite& database, const std::string& name, const std::string& definition);

// The run in which something went wrong.
struct FailingRun {
  std::int64_t build = 0;
  std::int64_t scenario = 0;
  std::uint64_t seed = 0;
  std::uint64_t events = 0;  // 0: unknown
};

struct FindingRow {
  std::int64_t id = 0;
  bool smallest = false;  // the run now represents the finding
  std::string old_trace;  // of the run that represented the finding before
};

// Records the failure under the finding with the same cause. The smallest run represents a finding:
// the one with the fewest events, and among equals the first by scenario and seed. So the order in
// which runs end does not matter. A run whose trace is `outdated` gives way to any other.
FindingRow record_failure(Sqlite& database, const FailingRun& run, const Failure& failure,
                          const std::string& trace, const std::set<std::string>& outdated = {});

}  // namespace fuzz
