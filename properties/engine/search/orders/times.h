// How long the gate waits, in virtual time. Computing takes none, so a request that does not sleep
// makes its next call within microseconds of an answer.
#pragma once

#include <cstdint>

namespace orders {

inline constexpr std::int64_t kTick_us = 1000;
// Calls that follow each other so closely are sent together.
inline constexpr std::int64_t kTogether_us = 2000;
// For the answer to a blocked call, after the step that has freed its lock.
inline constexpr std::int64_t kUnblocking_us = 20'000;
// From the opening of a connection to its first call.
inline constexpr std::int64_t kLongestLogin_us = 50'000;
// A database that has not answered by then waits for a lock. PostgreSQL looks for a deadlock after
// a second, which leaves time to complete one.
inline constexpr std::int64_t kBlockedInDatabase_us = 200'000;
// A request that is silent for so long waits for something inside its process.
inline constexpr std::int64_t kBlockedInProcess_us = 1'000'000;
// When no member moves for so long, the turns are over.
inline constexpr std::int64_t kStandstill_us = 3'000'000;
// After this, a request no longer keeps the next one waiting.
inline constexpr std::int64_t kLongestRequest_us = 5'000'000;

}  // namespace orders
