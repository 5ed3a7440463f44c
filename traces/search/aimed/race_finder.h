// Finds the calls of different flows (flows.h) that concern the same data, in a run without faults.
#pragma once

#include <vector>

#include "traces/calls/call.h"
#include "traces/search/aimed/seen.h"
#include "traces/search/aimed/targets.h"

namespace aim {

struct PlacedCall {
  std::size_t call = 0;    // of the run
  std::size_t site = 0;    // an index in Seen::sites
  std::size_t number = 0;  // an index in SeenSite::calls
};

// One for each kind and pair of sites. REQUIRES: `placed` is in the order of the calls.
std::vector<SeenRace> find_races(const std::vector<calls::Call>& calls,
                                 const std::vector<PlacedCall>& placed,
                                 const std::vector<SeenSite>& sites, const Targets& targets);

}  // namespace aim
