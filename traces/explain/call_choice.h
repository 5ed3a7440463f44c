// Ranks the calls for an explanation of a system whose rows cannot be read, or do not differ.
// Otherwise row_choice.h chooses them.
#pragma once

#include "traces/explain/comparison.h"

namespace run_diff {

struct RankedCall {
  std::size_t call = 0;
  bool is_missing = false;  // it is one of the passing run
  int points = 0;
  // The later calls with the same site and answer, which it also stands for unless they are shown.
  std::vector<std::size_t> equals = {};
};

// The struck calls, and then the best of those about the subject: what differs from the passing
// run, what writes, and what the words of the violation name. It leaves out those that are not
// worth a row, and those that the race shows.
std::vector<RankedCall> rank_calls(const Comparison& comparison, const story::Race& race);

}  // namespace run_diff
