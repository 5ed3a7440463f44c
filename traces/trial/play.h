// Carries out one run of a trial.
#pragma once

#include <functional>
#include <optional>
#include <set>

#include "faults/nemesis.h"
#include "simnet/journal.h"
#include "properties/engine/trace/compare.h"
#include "properties/engine/trace/live_run.h"
#include "properties/engine/runs/branch.h"
#include "properties/engine/runs/coverage.h"
#include "traces/story/story.h"
#include "properties/engine/trace/trace.h"
#include "traces/trial/trial.h"

namespace aim {
struct Seen;
}

namespace orders {
struct Steering;
}

namespace trial {

struct Play {
  std::uint64_t seed = 1;
  // The recipe to run again, with its own seed. Null: the seed draws everything.
  const traces::Trace* recipe = nullptr;
  bool stop_when_violated = false;
  std::function<bool()> interrupted = {};  // true: end early
  bool tells = false;                      // make a story
  simnet::Journal* journal = nullptr;      // records every event
  // From this virtual second on, the run makes other random choices (simnet::Tape::turn).
  std::int64_t turn_at_s = 0;
  std::uint64_t future = 0;  // 0: it does not
  // With `tells`: called for each Run::tell(), while the run goes on.
  std::function<void(const std::string& host, const Told&)> on_told = {};
  traces::Between between = {};
  // With `tells`: called with the name of each event, and for each Run::violated().
  std::function<void(simnet::Time, const std::string& host, std::string_view name)> on_event = {};
  std::function<void(simnet::Time)> on_violation = {};
  fuzz::Branch branch = {};            // of the seed, without `recipe`
  fuzz::Coverage* coverage = nullptr;  // is told what the run reaches
  std::function<void(const std::string&)> on_announced = {};  // see Run::announce()
  std::function<void(simnet::Time)> on_second = {};           // after each virtual one
  // True: it does not go on from a snapshot of the start-up, so the hooks above see all of it.
  bool from_second_0 = false;
  // Without `recipe`: makes the plan, from a function that draws the plan of any branch of the
  // seed.
  std::function<faults::Plan(const std::function<faults::Plan(const fuzz::Branch&)>&)> plan = {};
  aim::Seen* seen = nullptr;  // gets the call sites of the run; needs Setup::watched
  // True: nobody keeps the trace if the run holds, so it then lacks the hashes of its files.
  bool drops_trace_that_holds = false;
  orders::Steering* steering = nullptr;  // for a recipe with an order; gets its record
};

struct Played {
  traces::Trace trace;  // the recipe and its verdict
  std::uint64_t events = 0;
  std::map<faults::Kind, std::uint64_t> struck;  // without the faults that have had no effect
  std::optional<story::Story> story;  // if asked; its recipe has no command line
  traces::Comparison compared = {};   // with the trace that was its recipe
  std::map<std::string, std::uint64_t> situations = {};  // how often each was reached
  std::size_t unmatched = 0;  // choices of the recipe's tape that it never came to
  std::set<std::string> violated = {};  // the properties that the scene has reported
  std::vector<faults::Outcome> outcomes = {};  // for each fault of the plan
  traces::BlindSpots blind_spots = {};
};

// Runs in this process. A scene that keeps something in static variables needs a process for each
// run. Errors: faults::InputError if the recipe is one of other machines.
Played play(const Trial& trial, const Play& how);

// The recipe that play() would run, without a verdict. Of the trial it calls only `begin` and
// `steps`, so it also serves for a run that hangs or crashes.
traces::Trace recipe_of(const Trial& trial, const Play& how);

}  // namespace trial
