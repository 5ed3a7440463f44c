// Swarm testing for the lottery's features: in a mixed scenario, each seed decides independently
// which features are on, how many servers there are, and which thresholds are small.
//
// One seed in 25 draws no faults, for the properties that need none.
#pragma once

#include <cstdint>

#include "properties/lottery/universe/scenario.h"

namespace properties {

// The scenario that this seed runs, which is not mixed: `scenario` itself unless that is mixed. Of
// a mixed one the seed replaces times, game and stock. It only adds features, servers, people,
// faults and thresholds, so those that `scenario` has stay.
Scenario scenario_of_seed(const Scenario& scenario, std::uint64_t seed);

}  // namespace properties
