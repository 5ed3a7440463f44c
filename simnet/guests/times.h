// The C library's times.
#pragma once

#include <time.h>

#include <chrono>

#include "simnet/time.h"

namespace guests {

inline constexpr std::chrono::seconds kWallEpoch = simnet::kUsualDate;

inline std::chrono::nanoseconds duration_of(const timespec& time) {
  return std::chrono::seconds(time.tv_sec) + std::chrono::nanoseconds(time.tv_nsec);
}

inline timespec timespec_of(std::chrono::nanoseconds time) {
  const auto seconds = std::chrono::floor<std::chrono::seconds>(time);
  return {static_cast<time_t>(seconds.count()), static_cast<long>((time - seconds).count())};
}

}  // namespace guests
