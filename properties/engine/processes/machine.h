// The real machine on which a program runs.
#pragma once

#include <sys/types.h>

#include <cstddef>
#include <cstdint>

namespace terminal {

// How many runs to make at the same time: the processors that the affinity mask and the quota of
// the control group allow; at least 1.
std::size_t processors();

// Microseconds of a clock that never goes back.
std::int64_t monotonic_us();

// Seconds since 1970.
std::int64_t unix_s();

// Microseconds that a process has kept a processor busy; 0 when it has ended.
std::int64_t processor_us(pid_t process);

}  // namespace terminal
