// The check that needs no query: the application, run one request at a time, is its own
// specification. The final rows of a run must be those of some serial run (schedule.h).
//
// Serial runs are expensive, so they are sampled. The first one has the requests in the order in
// which they come without faults, and serves all runs of a seed. Further ones follow the run that
// is judged. The rows are wrong only if they have something that no sample has (rows/difference.h).
// A mixture of the samples is wrong only if every order of the requests has been tried.
// Before a run is accused, further ones try late jobs, and requests that were turned down.
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <vector>

#include "properties/rows/difference.h"
#include "traces/compose/checks/schedule.h"
#include "traces/compose/project/project.h"

namespace compose {

inline constexpr const char* kRowsAreSerial = "the rows are those of a serial run";

struct SerialVerdict {
  enum class Kind : std::uint8_t { serial, undecided, wrong };

  Kind kind = Kind::undecided;
  std::vector<rows::Anomaly> anomalies = {};
  bool is_mixture = false;  // the anomalies are then those against the closest serial run
  std::set<rows::ColumnName> ignored = {};         // as ids or tokens, beyond what the catalog says
  std::set<std::string> refused_with_effect = {};  // see false_refusals.h
};

// `own`: the tables of Project::tables, and then BankRecords::balances(). `read_at_us`: from when
// on the run has had these rows.
SerialVerdict judge_serially(const Project& project, const trial::Facilities& facilities,
                             const rows::Tables& own, const Schedule& schedule,
                             std::int64_t read_at_us);

}  // namespace compose
