// Finds the races that leave a cache with stale data. A fill (RunCalls::fills_a_cache())
// depends on the tables that its request has read before it. Any other write to a key that such a
// request uses is an invalidation.
//
// A later invalidation repairs the damage, so only the last ones of the run are raced.
#pragma once

#include <vector>

#include "properties/engine/search/aimed/run_calls.h"

namespace aim {

std::vector<SeenRace> find_cache_races(RunCalls& run);

// For a few sites, the last invalidation that no later one of the same key would make up for.
std::vector<Place> find_last_invalidations(RunCalls& run);

}  // namespace aim
