// The instructions whose results differ from run to run. A stub makes them fault, and the kernel
// carries them out.
#pragma once

#include <optional>

#include "simnet/guests/kernel/memory/memory.h"

namespace guests::kernel {

enum class Instruction { rdtsc, rdtscp, cpuid };

// The one that has caused the fault. Null: it is a real one.
std::optional<Instruction> instruction_of(const siginfo_t& fault, Memory& memory,
                                          const Registers& registers);
// `ticks`: of the time-stamp counter. CPUID denies RDRAND, RDSEED and whatever else is random or
// tells processors apart.
void emulate(Instruction instruction, Registers& registers, std::uint64_t ticks);

}  // namespace guests::kernel
