// How many calls the worker has under way with the bank at most. The limit follows the bank, as TCP
// follows the network: it grows by one with each answer until the bank refuses, or does not answer,
// for the first time. Then it is halved, and grows by one when as many as it allows are answered.
#pragma once

#include <algorithm>
#include <cstdint>

#include "system/probe/threshold.h"

namespace lottery {

class CallLimit {
 public:
  std::int64_t free() const { return std::max<std::int64_t>(0, limit() - under_way_); }
  std::int64_t limit() const { return limit_thousandths_ / 1000; }

  void begin() { ++under_way_; }
  void end(bool answered) {
    const bool in_use = 2 * under_way_ > limit();  // else the answer says nothing about the limit
    --under_way_;
    if (!answered) {
      limit_thousandths_ = std::max(kLeast, limit_thousandths_ / 2);
      refused_ = true;
    } else if (in_use) {
      limit_thousandths_ = std::min(kMost, limit_thousandths_ + (refused_ ? 1000 / limit() : 1000));
    }
  }

 private:
  static constexpr std::int64_t kLeast = 2'000;
  static constexpr std::int64_t kMost = 512'000;
  static inline const probe::Threshold<std::int64_t> kFirst{"worker.first_call_limit", 16, {2, 3}};
  std::int64_t limit_thousandths_ = 1000 * kFirst;
  std::int64_t under_way_ = 0;
  bool refused_ = false;
};

}  // namespace lottery
