// The command line of a program that has only one system, such as that of a trial.
#pragma once

#include <string>

#include "traces/commands/systems.h"

namespace commands {

// Returns the exit code. `system`: that of `chosen`. `about` begins the help.
int run_program_of(runs::System& system, const Chosen& chosen, const std::string& about, int argc,
                   char** argv);

}  // namespace commands
