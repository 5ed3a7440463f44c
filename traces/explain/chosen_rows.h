// Puts chosen calls into the rows of a timeline.
#pragma once

#include "traces/explain/call_choice.h"

namespace run_diff {

// Each call comes with its request. Row::request has the index of its group, if other rows may
// share it. The rows are in no order.
std::vector<Timeline::Row> rows_of_calls(const Comparison& comparison,
                                         const std::vector<RankedCall>& chosen);

}  // namespace run_diff
