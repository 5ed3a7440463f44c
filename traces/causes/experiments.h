// Runs a trace with only some of its faults (properties/engine/shrink/causes.h), one run at a time.
#pragma once

#include <map>
#include <optional>
#include <vector>

#include "properties/engine/processes/replays.h"
#include "properties/engine/runs/system.h"
#include "properties/engine/shrink/causes.h"
#include "traces/causes/budget.h"

namespace commands {

// The trace with only these faults. Its verdict stays as it was.
traces::Trace with_only(traces::Trace trace, const traces::Kept& faults);

// The trace of a new run of the recipe. Null: the run died or was interrupted, or the recipe is not
// for this program.
std::optional<traces::Trace> run_again(const runs::System& system, const traces::Trace& recipe,
                                       const traces::RunHow& how = {});

class Experiments {
 public:
  // The arguments outlive this object. `spent_s`: the processor time of one run; 0: not known.
  Experiments(const runs::System& system, const traces::Trace& trace, Budget& budget,
              double spent_s = 0);

  // A traces::Experiment.
  std::optional<traces::Verdict> operator()(const traces::Kept& faults);
  // The trace of the experiment with these faults. Null: there was none, or it did not run from its
  // own recipe to its end.
  std::optional<traces::Trace> whole_run_with(const traces::Kept& faults) const;

 private:
  std::optional<std::string> run_without(const traces::Kept& removed, const traces::Kept& faults);

  const runs::System& system_;
  const traces::Trace& trace_;
  Budget& budget_;
  const traces::RunHow how_;
  const unsigned limit_s_;
  traces::Replays replays_;  // of the whole trace
  std::map<traces::Kept, traces::Trace> whole_runs_;
};

// The verdict without each fault of a trace. Null: it does not fail, or not all are needed.
std::optional<std::vector<traces::Verdict>> check_causes(const runs::System& system,
                                                         const traces::Trace& trace);

}  // namespace commands
