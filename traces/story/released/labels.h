// A program that was written for a release makes messages that have only a label. These functions
// read from it what our own stories have as fields and calls.
#pragma once

#include <string_view>

#include "traces/story/story.h"

namespace story::released {

LogPart log_part_in(std::string_view label);
bool is_read(const Message& message);

}  // namespace story::released
