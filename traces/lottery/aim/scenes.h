// The scenes that the aimed search runs for a scenario, and the recipes of its runs.
#pragma once

#include <cstdint>
#include <vector>

#include "traces/lottery/play.h"

namespace cli {

// The shipped scenarios that are scenes.
std::vector<properties::Scenario> shipped_scenes();

// The scene, and a variant of it in which the bank or provider tells nothing unasked. There a fault
// at a call is not made up for by an event or the next list. Its lists have short pages.
std::vector<properties::Scenario> with_silent_variant(const properties::Scenario& scene);

// The shipped scenes for a mixed scenario, each with its variant. Any other is its own scene.
std::vector<properties::Scenario> scenes_of(const properties::Scenario& scenario);

// A run with the scenario's own faults and these, which lasts as much longer as they need.
Recipe aimed_recipe(properties::Scenario scenario, std::uint64_t seed, const faults::Plan& aimed);

}  // namespace cli
