// Runs a trace again and returns what happened as a Story.
#pragma once

#include <optional>
#include <string>

#include "properties/engine/runs/played.h"

namespace cli {

// For runs::Replay::tells. Shows its progress on a terminal. Errors: faults::InputError.
runs::Played told_run_of(const traces::Trace& trace);

// Smaller recipes to try, the smallest first. `recipe`: the JSON of the trace, with its workload.
std::vector<faults::Json> guesses_of(const traces::Trace& trace, const faults::Json& recipe);

}  // namespace cli
