// A trial as a setup for the engine, and as a system for searches and commands.
#pragma once

#include <memory>
#include <string>

#include "traces/trial/engine/setup_system.h"
#include "traces/trial/trial.h"

namespace trial {

// Ownership: `trial` outlives the results.
Setup setup_of(const Trial& trial);
std::unique_ptr<SetupSystem> system_of(const Trial& trial, const std::string& called_as);

}  // namespace trial
