// Finds the calls of different flows (flows.h) that concern the same data, in a run without faults.
#pragma once

#include <vector>

#include "properties/engine/search/aimed/run_calls.h"

namespace aim {

// One for each kind and pair of sites, with evidence and without.
std::vector<SeenRace> find_races(RunCalls& run);

// The delay of one call until the request of the other one has finished.
SeenRace::Delay delay_until(const RunCalls& run, const PlacedCall& delayed,
                            const PlacedCall& rival);

}  // namespace aim
