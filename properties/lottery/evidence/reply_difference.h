// Tells in what two replies differ.
#pragma once

#include <string>

#include "system/lottery/protocol/messages.h"

namespace properties {

// Such as `"PAID" as state where the rules say "HELD"`: only what differs when both are JSON with
// the same status, and else both replies.
std::string reply_difference(const lottery::Reply& got, const lottery::Reply& rules);

}  // namespace properties
