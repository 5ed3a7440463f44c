// Runs a trial with many seeds, each in a process of its own, several at the same time.
#pragma once

#include "properties/engine/search/seeds/sweep.h"
#include "traces/trial/play.h"
#include "traces/trial/trial.h"

namespace trial {

using search::Finding;
using search::kTracesMax;
using search::SweepOptions;
using search::Swept;

// Errors: std::runtime_error if the system cannot start a process.
Swept sweep(const Trial& trial, const SweepOptions& options, const search::OnRun& on_run = {});

}  // namespace trial
