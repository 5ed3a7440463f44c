// For the traces of releases 0.4.0 and 0.5.0, in which a service whose image lacked its program ran
// on the files of this machine.
#pragma once

#include "traces/compose/project/value.h"

namespace compose {

// The program that the service starts, or its interpreter, if only this machine has it. Else empty.
// REQUIRES: the service has its image and its mounts. Errors: faults::InputError.
std::string program_only_on_machine(const Value& keys, const Service& service,
                                    const Words& machine_roots);

}  // namespace compose
