// The successful writes to other services, such as payments, that only one of two runs has.
#pragma once

#include <cstddef>
#include <vector>

#include "traces/explain/comparison.h"

namespace run_diff {

struct OutsideWrites {
  std::vector<std::size_t> added;    // calls of the failing run
  std::vector<std::size_t> missing;  // calls of the passing run
};

OutsideWrites outside_writes(const Comparison& compared);

// If the violation names exactly two things that such writes have returned, as it does for a double
// charge: the last write of the failing run for each. Otherwise nothing.
std::vector<std::size_t> named_pair_of_writes(const Comparison& compared);

}  // namespace run_diff
