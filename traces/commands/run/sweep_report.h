// Prints how the searches of `run` or `test` have ended, and explains their findings.
#pragma once

#include <optional>
#include <vector>

#include "traces/commands/run/runner.h"
#include "traces/runs/system.h"
#include "traces/search/aimed/until_failure.h"
#include "traces/search/stored/stored_traces.h"

namespace commands {

// The searches that come before the seeds.
struct BeforeSeeds {
  std::vector<search::StoredTrace> stored = {};
  std::optional<search::AimedSweep> aimed = {};
};

// `seeds`: the system as runs::System::select() has returned it for this command. Returns the exit
// code.
int report_sweep(const runs::System& system, const runs::System& seeds, const RunOptions& options,
                 const Swept& swept, const SweepEnd& end, const BeforeSeeds& before);

}  // namespace commands
