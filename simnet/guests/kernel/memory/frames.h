// Where a thread of a guest stands in its program.
#pragma once

#include "simnet/guests/kernel/memory/memory.h"

namespace guests::kernel {

// Its functions, the innermost first, such as "parse < serve < main". Empty: none has a name.
std::string frames_of(Memory& memory, const Registers& registers);

}  // namespace guests::kernel
