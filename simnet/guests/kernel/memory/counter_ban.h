// Forbids RDTSC to the simulator's thread too, while it takes turns with stubs. Linux then need not
// change a control register at each turn, which in a virtual machine on AMD is a quarter of the
// time that a system call takes. The same goes for CPUID on processors that can make it fault, and
// there the change takes several times as long as the rest of a turn.
#pragma once

namespace guests::kernel {

// Call this at each start of a guest: somebody may have set a handler for SIGSEGV since.
void prepare_counter_ban();
// The bans last until lift_all_bans(), until the thread executes one of the two instructions, or
// for a child until fork(). `is_lasting`: lift_counter_ban() does nothing, which saves two system
// calls for each turn of a host. That REQUIRES that no code of users runs meanwhile.
void impose_bans(bool is_lasting);
// Call this before code of users runs. A program that it starts would inherit the ban of RDTSC,
// whereas exec() ends that of CPUID.
void lift_counter_ban();
void lift_all_bans();

}  // namespace guests::kernel
