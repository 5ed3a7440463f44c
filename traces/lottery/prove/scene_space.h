// A scene, for the search of every aimed fault.
#pragma once

#include "properties/universe/scenario.h"
#include "traces/runs/system.h"

namespace cli {

// REQUIRES: the scenario is not mixed.
runs::FaultSpace scene_space_of(const runs::System& system, const properties::Scenario& scene,
                                std::uint64_t seed);

}  // namespace cli
