// The calls of one run, and each aimed fault for each of them.
#pragma once

#include "properties/engine/runs/system.h"
#include "properties/engine/search/faults/moments.h"

namespace search {

// Makes a space of aimed faults for any system that reports its calls. Pairs strike only the calls
// of `for_pairs`. Ownership: `system` outlives the result.
runs::FaultSpace::Calls calls_of(const runs::System& system,
                                 std::shared_ptr<const aim::Targets> targets,
                                 std::shared_ptr<const aim::Targets> for_pairs);

// Runs the recipe in another process. Null: that died.
std::optional<Census> take_census_of_calls(const runs::System& system,
                                           const runs::FaultSpace::Calls& calls,
                                           const traces::Trace& recipe, const Proving& how,
                                           bool is_for_pairs);

}  // namespace search
