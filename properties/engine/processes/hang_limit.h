// The one limit for a run that hangs. It belongs to the process, as Ctrl-C does. hang_watch.h says
// how it is measured.
#pragma once

#include <cstdint>

namespace runs {

struct HangLimit {
  std::int64_t us = 600'000'000;  // of processor time
  bool is_given = false;          // by the user, with --hang-after

  unsigned seconds() const { return static_cast<unsigned>((us + 999'999) / 1'000'000); }
};

HangLimit hang_limit();
// A command calls this before its first run, which may be the start-up of its system.
void set_hang_limit(const HangLimit& limit);

// For the many variations of one run that has taken `spent_s` (0: not known), as in shrinking and
// in the search of single faults. Unless the user has chosen the limit, it follows from that time.
HangLimit limit_for_variations(double spent_s);

// Microseconds of a real clock that never goes back, for HangWatch.
std::int64_t watch_clock_us();

}  // namespace runs
