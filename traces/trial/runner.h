// A trial, for the commands that run it.
#pragma once

#include <string>

#include "traces/commands/systems.h"
#include "traces/trial/trial.h"

namespace trial {

// Ownership: `trial` and `system`, which is that of system_of(), outlive the result.
commands::Chosen hooks_of(const Trial& trial, const commands::System& system);

// The same, and the result owns both. `called_as` and `program`: System::program, and its version
// and commit.
commands::Chosen chosen_of(Trial trial, const std::string& called_as,
                           const traces::MadeBy& program = {});

}  // namespace trial
