// What the servers of a universe are told when they start: where they are, their secrets, and the
// draws that are on sale from the beginning.
#pragma once

#include <cstdint>

#include "properties/lottery/universe/scenario.h"
#include "system/lottery/deployment/start.h"

namespace properties {

inline constexpr const char* kSku = "standard";  // of every draw

// The seed decides the price and the operator's part of the numbers.
lottery::Deployment deployment_of(const Scenario& scenario, std::uint64_t seed);

}  // namespace properties
