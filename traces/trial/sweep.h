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

// What the process of a run hands over. `compared`: see fuzz::Task.
fuzz::Result result_of(const Played& played, bool compared);

// How a campaign makes runs of the trial, which must outlive it.
fuzz::Subject subject_of(const Trial& trial);
// The same. With `repeats_all_from_second_0`, no second run uses a snapshot.
fuzz::Subject subject_for(const Trial& trial, bool repeats_all_from_second_0);

// Errors: std::runtime_error if the system cannot start a process.
Swept sweep(const Trial& trial, const SweepOptions& options);
Swept sweep(const Trial& trial, const SweepOptions& options, const commands::OnRun& on_run);

}  // namespace trial
