// Finds two requests of which each has changed data after both had read it.
#pragma once

#include <array>

#include "traces/explain/run.h"

namespace run_diff {

using LostUpdate = std::array<std::size_t, 2>;  // the two reads

// The reads are equal and get the same answer. Each group of calls (run.h) then commits a change to
// that table or key, and neither read comes after the other's commit. It is only a suspicion,
// because the writes may not depend on what was read. They are in the order of their second reads.
std::vector<LostUpdate> lost_updates(const Run& run);

}  // namespace run_diff
