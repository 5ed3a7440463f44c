// What two racing requests have both done, such as inserting a row. Such writes do not conflict
// with each other, so a long race has lost them.
#pragma once

#include "traces/explain/comparison.h"

namespace run_diff {

// Adds a row without words for each column, if both make the same write to a table or key that the
// violation names, and the passing run makes it only once. Returns whether it has added any.
bool add_doubled_effects(const Comparison& comparison, story::Race& race);

}  // namespace run_diff
