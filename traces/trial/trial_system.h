// A trial, for the commands that every program has.
#pragma once

#include "traces/commands/system.h"
#include "traces/trial/trial.h"

namespace trial {

// Ownership: the trial outlives it.
std::unique_ptr<commands::System> system_of(const Trial& trial, const std::string& called_as);

}  // namespace trial
