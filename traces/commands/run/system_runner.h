// `run` and `test` for any system. A sweep chooses these searches, and the first finding of one
// ends it before the next: stored traces, aimed faults, seeds.
#pragma once

#include <memory>

#include "traces/commands/run/runner.h"
#include "traces/runs/system.h"

namespace commands {

// Ownership: the arguments outlive the result. Errors: faults::InputError.
std::unique_ptr<Runner> runner_of(const runs::System& system, const RunOptions& options);

}  // namespace commands
