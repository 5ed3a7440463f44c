// The whole program `drawproof`.
//
// - The command line is parsed once. Then the system is chosen (choice.h), and the command runs.
// - Input is read before anything is printed, so a refused run prints nothing on standard output.
//
// Only the command line may read the wall clock (for progress, rates and time limits), and nothing
// that it reads reaches a universe.
#pragma once

namespace commands {
struct Bundled;
}

namespace cli {

// Carries out the command line, and returns the exit code. `lottery` is null in a program that is
// built without it.
int run_program(int argc, char** argv, const commands::Bundled* lottery);

}  // namespace cli
