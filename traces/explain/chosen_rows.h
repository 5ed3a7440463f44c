// Puts chosen calls into the rows of a timeline.
#pragma once

#include "traces/explain/call_choice.h"

namespace run_diff {

// Each call comes with its request. Row::request has the index of its group, if other rows may
// share it. The rows are in no order.
// `effects_of`: what a call of the failing run has done to rows, in words; may be empty.
using EffectsOf = std::function<std::string(std::size_t call)>;
std::vector<Timeline::Row> rows_of_calls(const Comparison& comparison,
                                         const std::vector<RankedCall>& chosen,
                                         const EffectsOf& effects_of = {});

}  // namespace run_diff
