// Prints what sets a failing run apart from a passing one.
#pragma once

#include <string>

#include "traces/explain/timeline.h"

namespace terminal {

// For a paper of `width` columns: a legend, the rows, and the stack traces, which are never
// wrapped.
std::string timeline_text(const run_diff::Timeline& timeline, std::size_t width, bool colour);
// Timeline::wrong_rows, with an empty line below. Empty: it has none.
std::string wrong_rows_text(const run_diff::Timeline& timeline, std::size_t width);

}  // namespace terminal
