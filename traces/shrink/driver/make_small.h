// Shrinks the trace of any system within a budget: first its faults, then the rest of its recipe,
// and then it aims timed faults at calls. The released commands/shrink.h declares make_small().
#pragma once

#include <string>

#include "traces/commands/shrink.h"

namespace commands {

// Such as "S3 at 12.346 s: ...", without control characters.
std::string failure_of(const traces::Verdict& verdict);

}  // namespace commands
