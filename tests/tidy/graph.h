// The include graph between directories, which must have no cycle.
//
// It is checked at each depth: between the top-level directories, between those of the second level
// with all that is below them, and so on. The tests are not a part of it.
//
// Limit: simnet/guests/kernel counts as one directory with those below it. As in any kernel, its
// threads, system calls and files call each other.
#pragma once

#include <vector>

#include "tests/tidy/tree.h"

namespace tidy {

// One finding for each cycle that is met, with an include for each of its edges.
Findings check_cycles(const std::vector<File>& files);

// Among the top-level directories, each may include only those before it: system, simnet, faults,
// properties, traces.
Findings check_layers(const std::vector<File>& files);

}  // namespace tidy
