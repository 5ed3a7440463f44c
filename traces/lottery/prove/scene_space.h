// A scene, for the search of every aimed fault.
#pragma once

#include "properties/engine/runs/system.h"
#include "properties/lottery/universe/scenario.h"

namespace cli {

// REQUIRES: the scenario is not mixed.
runs::FaultSpace scene_space_of(const runs::System& system, const properties::Scenario& scene,
                                std::uint64_t seed);

}  // namespace cli
