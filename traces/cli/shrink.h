// Shrinks a trace, for the command `shrink` and for campaigns.
#pragma once

#include <cstdint>
#include <cstdio>
#include <string>

namespace cli {

struct ShrinkCommand {
  std::string program;
  std::string file;
  std::string out;             // empty: small_file(file)
  std::string budget = "60s";  // of wall time
  std::uint64_t runs_max = 0;  // 0: no limit
  std::size_t jobs = 0;        // processes at the same time; 0: one per processor
  bool force = false;          // `out` may replace a file
  bool* whole = nullptr;       // if given: false when the time was over before all was tried
  std::FILE* report = stdout;  // where the report goes
};

// Returns the exit code. REQUIRES: this process has never made a universe, and catch_interrupts()
// was called. Errors: faults::InputError.
int shrink_file(const ShrinkCommand& command);

}  // namespace cli
