// The gist of a violation: the few steps from which a reader understands it.
#pragma once

#include <cstddef>
#include <vector>

#include "traces/story/story.h"

namespace story {

// At most `most` of the violation's steps, in the order of time: the latest event of each kind, and
// more of those that matter most, such as money that moves; a few needed faults and what they took
// from disks; messages that nobody answered.
std::vector<Step> gist_of(const Story& story, const Violation& violation, std::size_t most);

}  // namespace story
