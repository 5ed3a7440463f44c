// The keys of a service that are about its first process: init, stop_signal, cap_add and cap_drop.
#pragma once

#include "traces/compose/project/value.h"

namespace compose {

// Errors: faults::InputError.
void read_first_process(const Value& keys, guests::Program& program);

}  // namespace compose
