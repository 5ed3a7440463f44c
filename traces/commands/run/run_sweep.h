// `run --seeds`. Each run has a process of its own, and the results are taken in the order of their
// seeds.
#pragma once

#include "traces/commands/run/searches.h"

namespace commands {

// Returns the exit code. Errors: faults::InputError.
int run_sweep(const SweptSystem& tested, const RunOptions& options);

}  // namespace commands
