// Adapts the released Trial to the engine, and to the interface of a system. Its source file is the
// only one that reads Trial::source.
#pragma once

#include <memory>
#include <string>

#include "traces/trial/engine/setup_system.h"
#include "traces/trial/trial.h"

namespace trial {

// Ownership: `trial` outlives the results.
Setup setup_of(const Trial& trial);
std::unique_ptr<SetupSystem> own_system_of(const Trial& trial, const std::string& called_as);

}  // namespace trial
