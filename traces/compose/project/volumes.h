// What a service mounts, and which of that it shares with others.
#pragma once

#include "traces/compose/project/value.h"

namespace compose {

// The keys `volumes` and `tmpfs`, and the volumes of its image. `declared`: the `volumes` at the
// top. REQUIRES: the service has its roots and its image. Errors: faults::InputError.
void read_volumes(const Value& keys, const Value& declared, Service& service);

// Call this when all services are read.
void share_volumes(Project& project);

}  // namespace compose
