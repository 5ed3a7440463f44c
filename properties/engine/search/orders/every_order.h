// The searches of `prove --only orders`: one for each group of requests.
#pragma once

#include <functional>
#include <vector>

#include "properties/engine/runs/system.h"
#include "properties/engine/search/searched.h"

namespace search {

// Makes the run that shows the requests. Of `space`, it takes the recipe and what is checked.
// REQUIRES: System::play() honours Replay::steering. Ownership: `system` and `how` outlive the
// result. Errors: faults::InputError if there are too many groups.
std::vector<std::function<Searched()>> searches_of_orders(const runs::System& system,
                                                          const Proving& how,
                                                          const runs::FaultSpace& space);

}  // namespace search
