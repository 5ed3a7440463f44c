// Virtual time in nanoseconds since the world began. It never goes back, and only World advances
// it.
#pragma once

#include <chrono>
#include <cstdint>

namespace simnet {

using Duration = std::chrono::nanoseconds;

struct VirtualClock {
  using duration = Duration;
  using rep = duration::rep;
  using period = duration::period;
  using time_point = std::chrono::time_point<VirtualClock>;
  static constexpr bool is_steady = true;
};
using Time = VirtualClock::time_point;

inline constexpr std::chrono::seconds kUsualDate(1'767'225'600);  // 2026-01-01T00:00:00Z

}  // namespace simnet
