// A run that a campaign needs, and its result. Both are plain data, because the result goes through
// a pipe from the process of the run to the campaign.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "properties/engine/trace/blind_spot.h"
#include "properties/engine/runs/branch.h"
#include "properties/engine/runs/coverage.h"
#include "properties/engine/trace/trace.h"

namespace fuzz {

using Json = faults::Json;
using Counts = std::map<std::string, std::uint64_t>;

struct Task {
  std::size_t scenario = 0;  // index in the campaign's list
  std::uint64_t seed = 0;
  bool compared = false;  // the run is made twice, so its result must have checkpoints and a trace
  bool second = false;    // this is the second of the two runs
  Branch branch = {};
  // The result has the features that are reached from this time on. Null: it has none.
  std::optional<std::int64_t> coverage_from_ms = std::nullopt;
  // Not empty: the run only leads to these points, and continues from each in a fork
  // (forks.h). Its result then has only `events` and `forks`. They are in the order of time,
  // and later than those of `branch`.
  std::vector<Point> forks = {};
  std::int64_t forks_last_ms = 0;  // 0: they run to their end
  // Of a run of the aimed search, in place of the faults that the seed draws. The run then reports
  // its call sites (aim::Seen), and `branch` only tells it from other runs of the seed.
  std::optional<faults::Plan> aimed = std::nullopt;
  std::size_t scene = 0;            // of such a run: its index in Description::aiming
  std::int64_t aimed_until_ms = 0;  // the time for the faults of such a run ends no earlier
  bool operator==(const Task&) const = default;
};

struct Result {
  traces::Outcome outcome = traces::Outcome::holds;
  std::string property;  // the property that was violated first, such as "S3"; empty: none
  std::vector<std::string> violated;  // all violated properties
  std::string place;                  // the host that aborted, if one did
  std::string message;                // of the violation or the abort
  std::uint64_t digest = 0;
  std::uint64_t events = 0;
  std::int64_t virtual_us = 0;
  Counts faults;                                // how many struck, by kind
  Counts probes;                                // how often each was reached, by name
  std::vector<traces::Checkpoint> checkpoints;  // only if `compared`; the last one is the end
  std::string trace;                            // only if the run failed or is `compared`
  std::set<std::string> idle = {};              // properties that had nothing to judge
  std::vector<Feature> features = {};
  std::vector<Result> forks = {};  // one for each of Task::forks that the run has come to
  std::string signature = {};      // of traces::Verdict
  traces::BlindSpots blind_spots = {};
};

// Invalid UTF-8 in the result is replaced.
std::string to_text(const Result& result);

// Null: to_text() did not write this text.
std::optional<Result> result_from_text(const std::string& text);

}  // namespace fuzz
