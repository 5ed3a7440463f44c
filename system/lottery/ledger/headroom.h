// Keeps the posted totals of the accounts from overflowing. Each amount is bounded, but totals only
// grow: 923 draws with the greatest reserve would take CAPITAL beyond 63 bits.
//
// All money passes through CAPITAL, SETTLED, HOUSE or DISPUTES, and a jackpot passes through its
// SERIES once for each draw. Any other account has had no more than the sum of these, so only they
// are watched. From kTotalToBeginMax on nothing new begins. What is under way goes on up to
// kTotalToFinishMax, and prizes and payouts are never held back.
//
// Decisions:
// - The leader decides this before a command enters the log, and the rules do not know of it. So
//   every log replays as it always has, and replicas of different releases agree.
// - The answer is a 503 and no refusal, so that a worker keeps what a bank has told it.
//
// Limits: a leader of an earlier release checks nothing.
#pragma once

#include <cstdint>
#include <memory>

#include "system/lottery/protocol/messages.h"
#include "system/store/database.h"

namespace lottery {

inline constexpr std::int64_t kTotalToBeginMax = 1'000'000'000'000'000'000;  // minor units
inline constexpr std::int64_t kTotalToFinishMax = 2 * kTotalToBeginMax;

class Headroom {
 public:
  // Whether the totals have room for the command, and for all that are reserved. Errors:
  // store::Error.
  bool allows(const Command& command, store::Database& books) const;
  // Counts what the command may post until the result is gone. REQUIRES: allows().
  std::shared_ptr<void> reserve(const Command& command);

 private:
  // Shared, because a reservation may outlive this.
  std::shared_ptr<std::int64_t> reserved_ = std::make_shared<std::int64_t>(0);
};

}  // namespace lottery
