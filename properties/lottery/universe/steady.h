// The times of a universe in which the lottery has to serve its users (FinalState::steady).
#pragma once

#include <vector>

#include "faults/nemesis.h"
#include "properties/lottery/evidence/property.h"
#include "properties/lottery/universe/scenario.h"

namespace properties {

// REQUIRES: nemesis.release() was called. `end`: of the universe.
std::vector<Span> steady_times(const faults::Nemesis& nemesis, const Scenario& scenario,
                               simnet::Time end);

}  // namespace properties
