// The whole program `drawproof`.
#pragma once

namespace cli {

// Carries out the command line, and returns the exit code.
int run_program(int argc, char** argv);

}  // namespace cli
