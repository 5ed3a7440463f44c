// Finds the first event at which two runs differ. Each is made again in a process of its own, the
// second with another memory layout.
#pragma once

#include <string>

#include "properties/engine/runs/system.h"

namespace runs {

// Names the event on both sides. Empty: the runs are the same, event by event.
std::string first_divergence(const System& system, const traces::Trace& a, const traces::Trace& b);

// For a seed whose two runs have differed. It is never empty.
std::string divergence_of_seed(const System& system, const fuzz::Task& task);

}  // namespace runs
