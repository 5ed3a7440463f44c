// The command `run` of a trial, for programs with a command line of their own.
#pragma once

#include "traces/commands/replay.h"
#include "traces/commands/run/options.h"
#include "traces/commands/system.h"
#include "traces/trial/sweep.h"

namespace trial {

using commands::add_run_options;
using commands::RunOptions;

// Returns the exit code. `called_as`: the program. Errors: faults::InputError.
int run_seeds(Trial trial, const std::string& called_as, RunOptions options);

}  // namespace trial
