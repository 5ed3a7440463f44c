// The search through a range of seeds, each with the faults that it draws. A campaign takes its
// seeds from schedule.h instead, and continues promising runs (guide.h).
#pragma once

#include "properties/engine/runs/system.h"
#include "properties/engine/search/search.h"
#include "properties/engine/search/seeds/sweep.h"

namespace search {

// Also checks Description::quotas, and says where two runs of a seed differ. `on_run` may be empty.
// Errors: std::runtime_error if the system cannot start a process.
Swept sweep(const runs::System& system, const SweepOptions& options, const OnRun& on_run);

}  // namespace search
