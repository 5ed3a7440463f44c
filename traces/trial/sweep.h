// Runs a trial with many seeds, each in a process of its own, several at the same time.
#pragma once

#include "traces/search/seeds/sweep.h"
#include "traces/trial/play.h"
#include "traces/trial/trial.h"

namespace trial {

using commands::Finding;
using commands::kTracesMax;
using commands::SweepOptions;
using commands::Swept;

// Errors: std::runtime_error if the system cannot start a process.
Swept sweep(const Trial& trial, const SweepOptions& options, const commands::OnRun& on_run = {});

}  // namespace trial
