// Forbids RDTSC to the simulator's thread too, while it takes turns with stubs. Linux then need not
// change a control register at each turn, which in a virtual machine on AMD is a quarter of the
// time that a system call takes.
#pragma once

namespace guests::kernel {

// Call this at each start of a guest: somebody may have set a handler for SIGSEGV since.
void prepare_counter_ban();
// If the simulator reads a real clock after all, that lifts the ban.
void impose_counter_ban();
// Call this before code of users runs, because a program that it starts would inherit the ban.
void lift_counter_ban();

}  // namespace guests::kernel
