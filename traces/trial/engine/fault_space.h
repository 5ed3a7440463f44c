// The single faults that a setup must survive, for `prove`.
#pragma once

#include <string>
#include <vector>

#include "properties/engine/runs/system.h"
#include "traces/trial/engine/setup.h"

namespace trial {

// `system`: the one that plays the setup. Scope::left_out is empty.
runs::FaultSpace fault_space_of(const Setup& setup, const runs::System& system, std::uint64_t seed);

// Adds what is not tried because Setup::kinds lacks it. `list`: where users write these kinds.
void leave_out_missing_kinds(const Setup& setup, const std::string& list, runs::Scope& scope);

}  // namespace trial
