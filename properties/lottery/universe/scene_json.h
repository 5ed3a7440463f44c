// The member "scene" of a scenario's file.
#pragma once

#include <string>

#include "properties/lottery/universe/scenario.h"

namespace properties {

// `scenario`: with all its other members. Errors: faults::InputError naming file and field.
Scene scene_from_json(const faults::Json& json, const std::string& where, const Scenario& scenario);
faults::Json to_json(const Scene& scene);

}  // namespace properties
