// A program that was written for a release makes messages that have only a label, and violations
// that have only a text. These functions read from those what our own stories have as fields and
// calls.
#pragma once

#include <string_view>

#include "traces/story/story.h"

namespace story::released {

LogPart log_part_in(std::string_view label);
bool is_read(const Message& message);
// Violation::mentions, if it has them.
Mentions mentions_of(const Violation& violation);

}  // namespace story::released
