// What goes into the queue (queue.h), and what comes out of it.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "properties/engine/observed/record.h"
#include "properties/engine/observed/targets.h"
#include "properties/engine/runs/done.h"
#include "properties/engine/trace/live_run.h"

namespace fuzz {

// What a system offers to the aimed search.
struct Aiming {
  std::vector<aim::Targets> scenes;
  // True: they are smaller than the campaign's scenarios, so seeds run beside them from the start,
  // and their seeds follow from the seed base. False: they come first, and begin at seed 1.
  bool is_beside_seeds = false;
};

}  // namespace fuzz

namespace runs {

// A whole recipe, and what its run is to report beyond its verdict.
struct Replay {
  traces::Trace trace;
  traces::RunHow how = {};
  std::shared_ptr<const aim::Targets> watched = {};  // null: nobody asks for its call sites
  std::optional<orders::Steering> steering = {};     // for a trace with an order
  bool tells = false;                                // it makes an event log
  bool reads_rows = false;  // with `tells`: also the rows after each commit, if it has databases
  bool records = false;     // every event of the simulator, to find where two runs differ
  bool drops_trace_that_holds = false;
};

struct BatchReport {
  fuzz::Counts runs = {};  // by the kind of their last fault
  traces::BlindSpots blind_spots = {};
  std::string failure = {};             // what has disturbed the run that fails; empty: none does
  std::string failing_recipe = {};      // the text of its trace
  std::string error = {};               // why the batch could not go on; empty: it could
  std::vector<std::string> texts = {};  // whatever its search wants to know of each run
};

// Runs that share their beginning, and so are forks of one worker. The limit for a hung run applies
// to each of them, and not to the batch.
struct Batch {
  std::function<BatchReport()> play;
  bool watches_its_runs = true;  // false: that limit applies to the batch all the same
};

// A fuzz::Task stands for the recipe that the system draws for a seed.
using Recipe = std::variant<fuzz::Task, Replay, Batch>;

struct Run {
  std::uint64_t number = 0;  // of its recipe, in the order in which they have come, from 0
  Recipe recipe = {};
  // How its process has ended. Of a Replay the result has only the outcome and the blind spots.
  fuzz::Done done = {};
  // Of a Replay, with the new verdict. Null: it has died, it was dropped, or the recipe does not
  // fit the system.
  std::optional<traces::Trace> trace = {};
  std::optional<aim::Seen> seen = {};        // of an aimed task, and for Replay::watched
  std::optional<orders::Record> order = {};  // for Replay::steering
  std::optional<BatchReport> batch = {};

  bool has_died() const { return !done.first.result; }  // or hung
};

// False also for a run that was interrupted, or that needs what is not simulated.
inline bool is_failure(const traces::Verdict& verdict) {
  using enum traces::Outcome;
  return verdict.outcome == safety_violated || verdict.outcome == liveness_violated ||
         verdict.outcome == aborted;
}

}  // namespace runs
