// Prints how the sweep of a trial has ended, and explains its findings.
#pragma once

#include "traces/commands/run/runner.h"
#include "traces/commands/system.h"
#include "traces/search/stored/stored_traces.h"
#include "traces/trial/aimed_sweep.h"
#include "traces/trial/trial.h"

namespace trial {

void report_sweep(const Trial& trial, const commands::System& system,
                  const commands::RunOptions& options, const commands::Swept& swept,
                  const commands::SweepEnd& end, const std::optional<AimedSweep>& aimed,
                  const std::vector<commands::StoredTrace>& stored);

}  // namespace trial
