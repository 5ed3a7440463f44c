// Makes the runs of the aimed search (rounds.h) until one fails, as `test` does.
#pragma once

#include "properties/engine/observed/coverage.h"
#include "properties/engine/runs/system.h"
#include "properties/engine/search/seeds/sweep.h"

namespace search {

struct AimedSweep {
  Swept swept;  // its runs count as no seeds
  aim::Coverage coverage;
  std::string trace_of_dead = {};  // of a run that has hung or crashed
};

// Of `options`, the range and `progress` are not used. `on_failure` sees the run that fails.
// REQUIRES: the system has `aiming`. Errors: as for runs::Queue::run().
AimedSweep aim_until_failure(const runs::System& system, std::uint64_t most_runs,
                             const SweepOptions& options, const OnRun& on_failure,
                             const std::function<void(const aim::Coverage&)>& on_progress);

}  // namespace search
