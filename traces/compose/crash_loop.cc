#include "traces/compose/crash_loop.h"

#include <algorithm>

namespace compose {
namespace {

using namespace std::chrono_literals;

constexpr unsigned kEnoughFailures = 5;
constexpr simnet::Duration kSuccessfulStart = 10s;  // Docker's limit

}  // namespace

CrashLoop::CrashLoop(simnet::Duration grace)
    : longest_(std::max<simnet::Duration>(1min, grace / 5)) {}

void CrashLoop::add(const Failure& failure) {
  was_latest_start_successful_ = failure.ended - failure.started >= kSuccessfulStart;
  if (failures_ == 0 || failure.signature != first_.signature || was_latest_start_successful_) {
    first_ = failure;
    failures_ = self_contained_ = 0;
  }
  latest_ = failure.ended;
  ++failures_;
  self_contained_ = failure.is_self_contained ? self_contained_ + 1 : 0;
}

bool CrashLoop::goes_on(simnet::Duration uptime) const {
  return failures_ > 0 && !was_latest_start_successful_ && uptime < kSuccessfulStart;
}

bool CrashLoop::is_endless() const {
  return self_contained_ >= kEnoughFailures ||
         (failures_ >= kEnoughFailures && latest_ - first_.ended >= longest_);
}

simnet::Duration CrashLoop::restart_delay() const {
  constexpr unsigned kMostDoublings = 11;
  return std::clamp<simnet::Duration>(50ms * (1 << std::min(failures_, kMostDoublings)), 1s, 1min);
}

}  // namespace compose
