// Calls that get in each other's way.
#pragma once

#include <span>

#include "traces/calls/call.h"

namespace calls {

// Indices of calls.
struct LostUpdate {
  std::size_t first_read = 0;
  std::size_t second_read = 0;
  std::size_t first_write = 0;  // by the host of the first read
  std::size_t second_write = 0;
};

// The earliest calls to a database that look like a lost update: two equal reads get the same
// answer, both readers then change that table or key, both changes are committed, and the second
// read was sent before the first commit. Both reads are sent by `until_us`. It is only a suspicion,
// because the writes may not depend on what was read.
//
// REQUIRES: the calls are in the order in which they were sent.
std::optional<LostUpdate> find_lost_update(std::span<const Call> calls, std::int64_t until_us);

}  // namespace calls
