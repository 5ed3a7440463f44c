// Prints how the searches of `run` or `test` have ended, and explains their findings.
#pragma once

#include <optional>
#include <vector>

#include "traces/commands/run/searches.h"

namespace commands {

struct SweepEnd {
  int code = 0;  // the exit code of the runs alone
  std::uint64_t seeds_asked = 0;
  double took_s = 0;
};

// Returns the exit code.
int report_sweep(const SweptSystem& tested, const RunOptions& options, const SweepResult& result,
                 const SweepEnd& end);

}  // namespace commands
