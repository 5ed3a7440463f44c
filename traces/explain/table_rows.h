// The rows of a system's tables (story::Narration::tables) that a violation names.
#pragma once

#include "traces/explain/timeline.h"

namespace run_diff {

// The last `most` changes of those rows up to the violation.
std::vector<Timeline::Row> changes_of_named_rows(const story::Story& story,
                                                 const story::Violation& violation,
                                                 std::size_t most);

}  // namespace run_diff
