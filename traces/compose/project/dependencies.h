// The key `depends_on`.
#pragma once

#include "traces/compose/project/value.h"

namespace compose {

// `services`: that key of the document. Call this when all services are read.
// Errors: faults::InputError, also for services that wait for each other.
void read_dependencies(const Value& services);

}  // namespace compose
