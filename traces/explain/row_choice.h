// Chooses the calls that explain the wrong rows: the writes that only one run has committed, the
// other writes of their rows, and the reads that they have rested on.
#pragma once

#include <vector>

#include "traces/explain/call_choice.h"
#include "traces/explain/row_comparison.h"

namespace run_diff {

// Calls that only make sense together.
struct CallGroup {
  std::vector<RankedCall> calls = {};
  std::vector<std::size_t> effects = {};  // of the failing run, that no statement has made
  bool is_stale_read = false;             // then the first two calls are the read and its rival
};

// The most telling come first. A call may be in several.
std::vector<CallGroup> choose_by_rows(const RowComparison& rows);

}  // namespace run_diff
