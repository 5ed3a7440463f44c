// The keys of a service that are about its first process: init, stop_signal, cap_add and cap_drop.
#pragma once

#include "traces/compose/project/value.h"

namespace compose {

// `image_signal`: the StopSignal of its image; may be empty. Errors: faults::InputError.
void read_first_process(const Value& keys, const std::string& image_signal,
                        guests::Program& program);

}  // namespace compose
