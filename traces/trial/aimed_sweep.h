// Makes the runs of the aimed search (traces/search/aimed/planner.h) for a trial, until one fails.
#pragma once

#include <functional>

#include "traces/search/aimed/planner.h"
#include "traces/search/seeds/sweep.h"
#include "traces/trial/trial.h"

namespace trial {

struct AimedOptions {
  std::uint64_t most_runs = 0;
  bool simplifies = true;    // a run that fails is followed by one for each of its faults
  bool repeats_all = false;  // and from second 0
};

struct AimedSweep {
  commands::Swept swept;  // its runs count as no seeds
  aim::Coverage coverage;
  std::string trace_of_dead = {};  // of a run that has hung or crashed
};

// Of `options`, the range and `progress` are not used. `on_failure` sees the
// run that fails. REQUIRES: the trial has Source::targets. Errors: as for commands::sweep_seeds().
AimedSweep sweep_aimed(const Trial& trial, const AimedOptions& aimed,
                       commands::SweepOptions options, const commands::OnRun& on_failure);

}  // namespace trial
