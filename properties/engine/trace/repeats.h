// A check often prints one complaint for each wrong order or seat. How many there are does not tell
// two failures apart, and a shrinker that keeps their number keeps a fault for each.
#pragma once

#include <string_view>
#include <vector>

namespace traces {

// The words of a signature (Verdict::signature). A phrase with a '#' that directly repeats itself
// counts once, even if the text ends within its last repetition. Ownership: they refer to the text.
std::vector<std::string_view> words_without_repeats(std::string_view signature);

}  // namespace traces
