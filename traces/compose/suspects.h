// Chooses the steps that explain a failure of programs about which nothing is known but their
// messages and what they print. The faults are tested causes; the messages are only suspects.
#pragma once

#include "traces/story/story.h"

namespace compose {

// For story::Narration::choose.
std::vector<story::Step> steps_to_show(const story::Story& story, const story::Violation& violation,
                                       std::size_t most);

}  // namespace compose
