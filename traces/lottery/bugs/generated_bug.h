// Runs a bug of `drawproof bugs --generate`. Anything that fails catches it.
#pragma once

#include <optional>

#include "traces/lottery/bugs/bug_run.h"

namespace cli {

// Prints its row. A program that does not exist did not compile. Null: the user interrupted the
// run.
std::optional<TriedBug> try_generated(const BugsOptions& options, const Bug& bug);

}  // namespace cli
