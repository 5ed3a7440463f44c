// Turns what a program has printed for a terminal into text that is safe to print anywhere.
#pragma once

#include <string>
#include <string_view>

namespace traces {

// One line of valid UTF-8. Escape sequences (ECMA-48), such as those for colours, are dropped. Tabs
// and line breaks become spaces, unless they stand at the end, and other control characters '?'.
std::string plain_text(std::string_view printed);

}  // namespace traces
