// Finds the calls at which a fault can make a difference. An effect is a transaction that has
// changed rows, a write to a cache or queue, or a call that writes to another service. A connection
// that is lost anywhere before a COMMIT has the same result, so the COMMIT stands for its
// transaction. Most mistakes lie in the gap between two effects of one request.
#pragma once

#include <vector>

#include "properties/engine/search/aimed/run_calls.h"

namespace aim {

// Sets the role and the gaps of each site. A request counts as a write if it leads to an effect,
// and its outcome tells which ones. `sites`: those of `run`.
void mark_effects(RunCalls& run, std::vector<SeenSite>& sites);

}  // namespace aim
