// What happened in a run.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "faults/nemesis.h"
#include "properties/engine/observed/record.h"
#include "properties/engine/observed/seen.h"
#include "properties/engine/observed/targets.h"
#include "properties/engine/runs/task.h"
#include "properties/engine/trace/compare.h"
#include "simnet/journal.h"

namespace story {
struct Retold;
}

namespace runs {

// What a system counts of a run, beside its verdict.
struct Counted {
  std::uint64_t events = 0;
  std::int64_t virtual_us = 0;
  std::map<faults::Kind, std::uint64_t> struck;
  fuzz::Counts probes;
  std::vector<std::string> violated;  // properties
  std::vector<traces::Checkpoint> checkpoints;
  std::set<std::string> idle = {};  // properties that had nothing to check
};

struct Played {
  traces::Trace trace;  // the recipe with its verdict
  Counted counted = {};
  std::vector<faults::Outcome> outcomes = {};  // for each fault of the plan
  traces::BlindSpots blind_spots = {};
  traces::Comparison compared = {};            // with the trace that was its recipe
  std::optional<aim::Seen> seen = {};          // for Replay::watched
  std::optional<orders::Record> order = {};    // for Replay::steering
  std::shared_ptr<story::Retold> retold = {};  // for Replay::tells; null: it was interrupted
  simnet::Recording recording = {};            // for Replay::records
  std::vector<std::string> host_names = {};    // likewise; of the hosts 1, 2, ...
};

// What a sweep or campaign keeps of a run. `trace` is called only if the run has failed or is
// compared with a second one (Task::compared); it may be empty.
fuzz::Result result_of(const traces::Verdict& verdict, Counted counted, bool is_compared,
                       const std::function<traces::Trace()>& trace);
fuzz::Result result_of(const Played& played, bool is_compared);

struct PlayedSeed {
  fuzz::Result result;
  std::optional<aim::Seen> seen = {};  // of an aimed task
};

// For a pipe: the result, and after a line break the call sites.
std::string to_text(const PlayedSeed& played);
// `targets`: of the task's scene; null if it is not aimed. Null: to_text() did not write this text.
std::optional<PlayedSeed> played_seed_from(const std::string& text, const fuzz::Task& task,
                                           const aim::Targets* targets);

}  // namespace runs
