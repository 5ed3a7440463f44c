// Finds what led to a violation. From all that happened before it, this selects the events and
// messages that concern its subject (subject.h). Which faults led to it only other runs can
// show (properties/engine/shrink/causes.h).
//
// Limits: steps are selected by what they mention, not by what they caused. So some steps may be
// irrelevant, and a relevant one that mentions nothing of the subject is missing. For a violation
// that mentions nothing, they are the latest decisions: who leads, how many servers there are.
#pragma once

#include "traces/story/story.h"

namespace story {

inline constexpr std::size_t kStepsMax =
    200;  // per violation; if there are more, the last ones stay

// More needed faults would crowd the other steps out of a gist, which then has none.
inline constexpr std::size_t kFewFaults = 3;

// Fills in `named`, `hosts` and `steps` of each violation.
void slice(Story& story);

// Records that the violation needs each fault of the run. They become steps, and so does what those
// that cut the power have taken from disks.
void blame(Story& story, Violation& violation, std::vector<Cause> causes);

}  // namespace story
