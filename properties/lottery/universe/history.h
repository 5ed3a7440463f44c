// What the operators know of earlier draws when a universe begins: how many requests came when, and
// with which jackpot. The planner forecasts from it.
#pragma once

#include <cstdint>

#include "properties/lottery/universe/scenario.h"
#include "system/lottery/controller/fleet.h"

namespace properties {

// Draws with a tenth to a third of today's jackpot, and as many users in proportion. Empty when the
// scenario has no spare servers, or is not foreseen.
lottery::DemandHistory history_of(const Scenario& scenario, std::uint64_t seed);

}  // namespace properties
