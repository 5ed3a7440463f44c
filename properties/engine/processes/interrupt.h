// Ctrl-C and SIGTERM. The first signal asks the run to end early and to print its report. The
// second one ends the program at once. That is safe: traces and reports are written whole or not at
// all, and only the file of --digests may be incomplete.
#pragma once

namespace terminal {

void catch_interrupts();
bool interrupted();
bool terminated();  // the signal was SIGTERM
// From now on SIGTERM ends the process at once, with this exit code.
void exit_at_sigterm(int code);
// For a program that goes on after Ctrl-C. SIGTERM ends it.
void catch_next_ctrl_c();

}  // namespace terminal
