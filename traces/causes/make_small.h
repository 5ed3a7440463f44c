// Shrinks the trace of any system within a budget: first the users that it probably does not need,
// then its faults, then the rest of its recipe, and then it aims timed faults at calls.
#pragma once

#include <string>

#include "properties/engine/runs/system.h"
#include "traces/causes/budget.h"

namespace commands {

struct Small {
  traces::Trace trace;
  std::size_t runs = 0;
  bool whole = true;    // false: the budget ended before everything was tried
  std::string summary;  // a line on what is left
  std::string report;   // that, the sizes, the failure and what the search has cost
  // The verdict without each of its faults. Null: it was not shown that all are needed.
  std::optional<std::vector<traces::Verdict>> without = {};
};

// Null: the trace does not fail as it says.
std::optional<Small> make_small(const runs::System& system, traces::Trace trace,
                                const Search& search);

// How many faults, intents and steps the recipe has.
std::size_t parts_of(const traces::Trace& trace);

// Such as "S3 at 12.346 s: ...", without control characters.
std::string failure_of(const traces::Verdict& verdict);

}  // namespace commands
