// Finds stack traces in what programs print.
#pragma once

#include <vector>

#include "traces/story/story.h"

namespace run_diff {

// Each is a list of indices in Story::events, which have `printed`: the message of the error and
// all frames, also those of its causes. It knows the forms of Python, JavaScript, Java, .NET, Ruby,
// PHP, Perl, Go and Rust. They are in the order of their first lines.
std::vector<std::vector<std::size_t>> stack_traces_in(const story::Story& story);

}  // namespace run_diff
