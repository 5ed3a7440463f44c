// The whole program `drawproof`.
//
// - All of the command line but `main()` is a library (`drawproof::cli`). The program with the
//   planted bugs and the property tests link it too.
// - Input is read before anything is printed, so a refused run prints nothing on standard output.
//
// Only the command line may read the wall clock (for progress, rates and time limits), and nothing
// that it reads reaches a universe.
#pragma once

namespace cli {

// Carries out the command line, and returns the exit code.
int run_program(int argc, char** argv);

}  // namespace cli
