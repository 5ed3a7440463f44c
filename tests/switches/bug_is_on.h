// The switch in the generated copies of sources with planted bugs.
#pragma once

#include <string_view>

namespace switches {

// In place of an id: all bugs are off. Ids may also be joined, as in drawproof-M01+M02.
inline constexpr std::string_view kNoBug = "none";

// A program called NAME-ID, such as drawproof-M25, has the bug ID and no other. The name is that of
// the file, so it lasts when the program starts itself again.
bool bug_is_on(std::string_view id);

}  // namespace switches
