// Guesses what a failure needs, from the story of its run: the faults and users among the steps
// that led to the violation. A recipe with only these is far smaller, and one run tells whether it
// still has the failure.
#pragma once

#include <vector>

#include "faults/input.h"
#include "traces/trace.h"

namespace cli {

// Smaller recipes to try, the smallest first. `recipe`: the JSON of the trace, with its workload.
std::vector<faults::Json> guesses_of(const traces::Trace& trace, const faults::Json& recipe);

}  // namespace cli
