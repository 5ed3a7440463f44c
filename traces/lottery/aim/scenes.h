// The scenes that the aimed search runs for a scenario, and the recipes of its runs.
#pragma once

#include <cstdint>
#include <vector>

#include "properties/lottery/universe/recipe.h"

namespace cli {

// The shipped scenarios that are scenes.
std::vector<properties::Scenario> shipped_scenes();

// The shipped scenes for a mixed scenario; any other is its own scene. Then come the same in each
// lasting state.
std::vector<properties::Scenario> scenes_of(const properties::Scenario& scenario);

// A run with the scenario's own faults and these, which lasts as much longer as they need.
properties::Recipe aimed_recipe(properties::Scenario scenario, std::uint64_t seed,
                                const faults::Plan& aimed);

}  // namespace cli
