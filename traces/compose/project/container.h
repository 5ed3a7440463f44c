// The keys of a service that make its processes: command, environment, user and hooks. What a key
// leaves open comes from its image.
#pragma once

#include "traces/compose/project/value.h"

namespace compose {

// Whether its command begins with a program, so that it can run without its image.
bool names_program(const Value& keys);

// REQUIRES: the service has its roots and its image. Errors: faults::InputError.
void read_container(const Value& keys, Service& service);

}  // namespace compose
