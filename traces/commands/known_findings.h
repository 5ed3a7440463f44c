// Runs the traces of earlier findings again, before a campaign looks for new ones.
#pragma once

#include <cstddef>
#include <cstdio>
#include <string>
#include <vector>

#include "traces/commands/system.h"

namespace commands {

struct KnownFindings {
  std::size_t tried = 0;
  std::vector<fuzz::FindingView> failing;
  int code = 0;  // the exit code of the worst one that still fails
};

// Runs the traces in `folder` and in the folders below it, except those that this very program has
// written, and tells on `out` which still fail. Of a trace and its small version only the small one
// counts. `jobs`: how many at the same time. REQUIRES: this process has never made a universe.
KnownFindings try_known_findings(const System& system, const std::string& folder, std::size_t jobs,
                                 std::FILE* out);

}  // namespace commands
