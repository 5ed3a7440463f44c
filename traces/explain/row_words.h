// What an explanation says about rows.
#pragma once

#include <string>
#include <vector>

#include "traces/explain/row_choice.h"

namespace run_diff {

// "orders 3: status is pending instead of paid", for the first few.
std::vector<std::string> wrong_rows_in_words(const RowComparison& rows, const CallGroup& cause);
// What this call has done to wrong rows, as far as its own words do not say that. May be empty.
std::string effects_in_words(const RowComparison& rows, std::size_t call);
Timeline::Row row_of_effect(const RowComparison& rows, std::size_t effect);
// Names each write that only one run has committed, and that is not among the chosen ones. May be
// empty.
std::string other_writes_in_words(const RowComparison& rows, const CallGroup& chosen);

}  // namespace run_diff
