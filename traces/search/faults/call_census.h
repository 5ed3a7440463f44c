// The calls of one run, and each aimed fault for each of them.
#pragma once

#include "traces/search/faults/moments.h"

namespace commands {

// Runs the recipe in another process. Null: that died.
std::optional<Census> take_census_of_calls(const System& system, const FaultSpace::Calls& calls,
                                           const traces::Trace& recipe, const Proving& how,
                                           bool is_for_pairs);

}  // namespace commands
