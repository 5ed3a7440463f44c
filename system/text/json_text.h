// Text that goes into JSON, and JSON as text.
#pragma once

#include <string>

#include "system/input/input.h"

namespace traces {

// On one line. Invalid UTF-8 is replaced.
std::string dumped(const input::Json& json);

// Replaces invalid UTF-8, as dumped() does. So the text is equal to what a reader of the JSON gets.
std::string legible(const std::string& text);

// At most `bytes_max` bytes of the text, and "..." when that is not all. Never cuts inside a UTF-8
// character.
std::string shortened(const std::string& text, std::size_t bytes_max);

}  // namespace traces
