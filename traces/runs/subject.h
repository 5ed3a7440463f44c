// Adapts a system to the released fuzz::Subject, and chooses where each of its seeds begins: at a
// snapshot of the start-up, or at second 0.
#pragma once

#include "traces/runs/recipe.h"
#include "traces/runs/system.h"

namespace runs {

// With `repeats_from_second_0`, no second run resumes from a snapshot.
fuzz::Subject subject_of(const std::shared_ptr<const System>& system,
                         bool repeats_from_second_0 = false);

// The call sites of an aimed task, which a Subject reports in Result::more. Null: it has none.
std::optional<aim::Seen> seen_in(const fuzz::Subject& subject, const fuzz::Ending& ending);

}  // namespace runs
