// What a Redis command is about. Source: the key specifications in Redis's command reference.
#pragma once

#include "simnet/calls/call.h"

namespace calls {

// `words`: the name and the arguments. A command that is not known counts as a write of its first
// argument, and a script as a write of all its keys.
Request redis_request(const Row& words);

// Whether it is a conditional write, such as SET with NX, whose answer says that it has only read.
bool is_refused_redis_write(const Call& call);

}  // namespace calls
