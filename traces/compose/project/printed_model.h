// The merged Compose files in the form of `docker compose config --format json`, with the keys that
// the simulation reads. Scalars are text. No image is looked for.
#pragma once

#include "traces/compose/project/project.h"

namespace compose {

// Without secrets. Errors: faults::InputError.
std::string printed_model(const Words& files, const Variables::Lookup& outside);

}  // namespace compose
