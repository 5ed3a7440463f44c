// The C library's times.
#pragma once

#include <time.h>

#include <chrono>

namespace guests {

inline constexpr std::chrono::seconds kWallEpoch(1'767'225'600);  // 2026-01-01T00:00:00Z

inline std::chrono::nanoseconds duration_of(const timespec& time) {
  return std::chrono::seconds(time.tv_sec) + std::chrono::nanoseconds(time.tv_nsec);
}

inline timespec timespec_of(std::chrono::nanoseconds time) {
  const auto seconds = std::chrono::floor<std::chrono::seconds>(time);
  return {static_cast<time_t>(seconds.count()), static_cast<long>((time - seconds).count())};
}

}  // namespace guests
