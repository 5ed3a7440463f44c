// Runs a trace again and returns what happened as a Story.
#pragma once

#include <optional>
#include <string>

#include "traces/commands/system.h"

namespace cli {

// Shows its progress on a terminal. `trace_file`: for messages and command lines. Null: the user
// interrupted the run. Errors: faults::InputError.
std::optional<commands::Retold> story_of(const traces::Trace& trace, const std::string& trace_file,
                                         const std::string& called_as);

// Smaller recipes to try, the smallest first. `recipe`: the JSON of the trace, with its workload.
std::vector<faults::Json> guesses_of(const traces::Trace& trace, const faults::Json& recipe);

}  // namespace cli
