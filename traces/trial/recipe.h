// The recipe of a run as JSON: the members `scenario` and `workload` of a trace.
// docs/reference/trials.md documents them.
#pragma once

#include <string>
#include <vector>

#include "simnet/world.h"
#include "properties/engine/trace/reader.h"
#include "traces/trial/trial.h"

namespace trial {

using faults::Json;

// REQUIRES: Trial::begin has added the machines to the world.
Json scenario_of(const Trial& trial, const simnet::World& world);
std::chrono::seconds lasts(const Json& scenario);
std::chrono::seconds calm(const Json& scenario);

Json workload_of(const std::vector<Step>& steps);
// Errors: faults::InputError.
std::vector<Step> steps_from(const Json& workload, const std::string& where);

// Reads traces of this trial. `trial` must outlive the result.
traces::ScenarioReader scenario_reader(const Trial& trial);

}  // namespace trial
