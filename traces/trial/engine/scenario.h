// The member `scenario` of the traces of a setup. docs/reference/trials.md documents it.
#pragma once

#include "traces/trial/engine/setup.h"
#include "traces/trial/recipe.h"

namespace trial {

// REQUIRES: Setup::begin has added the machines to the world.
Json scenario_of(const Setup& setup, const simnet::World& world);
traces::ScenarioReader scenario_reader(const Setup& setup);

}  // namespace trial
