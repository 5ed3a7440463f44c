// `run` and `test`: one seed, or a sweep over many, of any system.
#pragma once

#include "traces/commands/systems.h"

namespace commands {

// Refuses what is wrong whatever the system is. Errors: faults::InputError.
void check_run_options(const RunOptions& options);

// Makes --hang-after the limit of every run from now on. run_seeds() does that too, but choosing a
// system may take runs before it.
void set_hang_limit(const RunOptions& options);

// Returns the exit code. Errors: faults::InputError.
int run_seeds(const Chosen& chosen, const RunOptions& options);

// The part of that for --seeds.
int run_sweep(const System& system, Runner& runner, const RunOptions& options);

}  // namespace commands
