// Runs a recipe once for each of some disturbances.
#pragma once

#include <cstddef>
#include <optional>
#include <span>

#include "properties/engine/search/faults/moments.h"

namespace search {

traces::Trace prolonged(traces::Trace recipe, std::int64_t more_s);
traces::Trace disturbed(traces::Trace recipe, const Disturbance& by);

// The place of the first one with which the run does not hold. Null: it holds with each.
// Errors and requirements: see below.
std::optional<std::size_t> first_to_fail(const runs::System& system, const traces::Trace& recipe,
                                         std::span<const Disturbance* const> all, unsigned limit_s);
// The same, and `spots` gets those of the runs that hold.
// Errors: std::runtime_error if a fault does not strike.
// REQUIRES: the faults are in the order of time, and none is earlier than those of the recipe.
// All have the same `more_s`.
std::optional<std::size_t> first_to_fail(const runs::System& system, const traces::Trace& recipe,
                                         std::span<const Disturbance* const> all, unsigned limit_s,
                                         traces::BlindSpots& spots);

}  // namespace search
