// Forbids RDTSC to the simulator's thread too, while it takes turns with stubs. Linux then need not
// change a control register at each turn, which in a virtual machine on AMD is a quarter of the
// time that a system call takes. The same goes for CPUID on processors that can make it fault, and
// there the change takes several times as long as the rest of a turn.
#pragma once

namespace guests::kernel {

// Call this at each start of a guest: somebody may have set a handler for SIGSEGV since.
void prepare_counter_ban();
// If the simulator reads a real clock after all, that lifts the ban.
void impose_counter_ban();
// Call this before code of users runs, because a program that it starts would inherit the ban.
void lift_counter_ban();

// Also forbids CPUID, and makes lift_counter_ban() do nothing, because lifting and imposing the
// bans costs as much as a few turns save. They last until lift_all_bans(), until the thread
// executes one of the two instructions, or for a child until fork(). REQUIRES: no code of users
// runs meanwhile.
void impose_lasting_bans();
void lift_all_bans();

}  // namespace guests::kernel
