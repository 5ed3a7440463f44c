// Finds how long something lasts that a call sets up or looks at: a lock with an expiry, a hold, or
// the age from which a row counts as abandoned.
#pragma once

#include <cstdint>
#include <optional>

#include "simnet/calls/call.h"

namespace calls {

// The longest of these in the call:
// - the time to live of a key of Redis;
// - an interval in a statement that also reads the clock;
// - the time until a timestamp in a statement or command, as text or as seconds or milliseconds
//   since 1970.
//
// `now_ms`: since 1970. Null: it has none.
std::optional<std::int64_t> lease_ms_of(const Call& call, std::int64_t now_ms);

// Whether that lease is a timestamp, for which the caller has read its own clock.
bool is_lease_a_deadline(const Call& call, std::int64_t now_ms);

}  // namespace calls
