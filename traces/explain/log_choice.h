// Chooses the log lines and other events of an explanation.
#pragma once

#include "traces/explain/comparison.h"

namespace run_diff {

// Indices in the failing run's Story::events.
struct ChosenEvents {
  std::set<std::size_t> added;   // the passing run has no such line
  std::set<std::size_t> others;  // about the subject, or the last ones of what has failed
  std::vector<std::vector<std::size_t>> stack_traces;  // whose lines are in neither set
  bool has_suspects = false;                           // beyond those last lines
};

// `has_calls`: more calls are shown than the struck ones, so fewer lines are needed.
ChosenEvents choose_events(const Comparison& comparison, bool has_calls);

}  // namespace run_diff
