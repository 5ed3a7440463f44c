#include "properties/engine/processes/hang_limit.h"

#include <algorithm>
#include <chrono>

namespace runs {
namespace {

HangLimit& limit_of_process() {
  static HangLimit limit;
  return limit;
}

}  // namespace

HangLimit hang_limit() { return limit_of_process(); }

void set_hang_limit(const HangLimit& limit) { limit_of_process() = limit; }

HangLimit limit_for_variations(double spent_s) {
  constexpr double kTimesTheOriginal = 100;
  constexpr double kLeast_s = 30;
  HangLimit limit = hang_limit();
  if (!limit.is_given && spent_s > 0) {
    limit.us = static_cast<std::int64_t>(1e6 * std::max(kLeast_s, kTimesTheOriginal * spent_s));
  }
  return limit;
}

std::int64_t watch_clock_us() {
  return std::chrono::steady_clock::now().time_since_epoch() / std::chrono::microseconds(1);
}

}  // namespace runs
