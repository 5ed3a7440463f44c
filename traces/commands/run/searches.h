// The searches of a sweep. The first finding of one ends the sweep before the next: stored traces,
// aimed faults, seeds.
#pragma once

#include <functional>
#include <optional>
#include <vector>

#include "properties/engine/search/aimed/until_failure.h"
#include "traces/commands/run/options.h"
#include "traces/findings/stored_traces.h"

namespace commands {

// In place of a seed, for a failure of runs::Baseline.
inline constexpr const char* kFirstRun = "a run without faults";

struct SweptSystem {
  const runs::System& system;
  const runs::System& seeds;              // what System::select() has made of it
  std::optional<faults::Plan> plan = {};  // of --plan
  // A sentence for each reachability check that is missed, beside Description::quotas. It is asked
  // only if all seeds have run, and may be empty.
  std::function<std::vector<std::string>(const search::Swept&)> missed = {};
};

struct SweepResult {
  search::Swept swept = {};  // of all searches
  std::vector<search::StoredTrace> stored = {};
  std::optional<search::AimedSweep> aimed = {};
};

// Errors: faults::InputError.
SweepResult run_searches(const SweptSystem& tested, const RunOptions& options,
                         const search::SweepOptions& how, const search::OnRun& on_run);

}  // namespace commands
