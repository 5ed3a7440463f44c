#include "system/lottery/worker/call_limit.h"

#include <gtest/gtest.h>

namespace {

using lottery::CallLimit;

// As many calls as are allowed, and their answers.
void round(CallLimit& limit, bool answered = true) {
  const std::int64_t calls = limit.free();
  for (std::int64_t i = 0; i < calls; ++i) {
    limit.begin();
  }
  for (std::int64_t i = 0; i < calls; ++i) {
    limit.end(answered);
  }
}

TEST(CallLimit, GrowsWithEachAnswerUntilTheBankRefuses) {
  CallLimit limit;
  const std::int64_t first = limit.limit();
  round(limit);
  EXPECT_GT(limit.limit(), first * 5 / 4);
  for (int i = 0; i < 20; ++i) {
    round(limit);
  }
  EXPECT_EQ(limit.limit(), 512);
  limit.begin();
  limit.end(false);
  EXPECT_EQ(limit.limit(), 256);
  round(limit);
  EXPECT_LE(limit.limit(), 257);
  EXPECT_EQ(limit.free(), limit.limit());
}

TEST(CallLimit, AnswersToFewCallsSayNothing) {
  CallLimit limit;
  const std::int64_t first = limit.limit();
  for (int i = 0; i < 1000; ++i) {
    limit.begin();
    limit.end(true);
  }
  EXPECT_EQ(limit.limit(), first);
}

TEST(CallLimit, LeavesTwoCallsToABankThatAlwaysRefuses) {
  CallLimit limit;
  for (int i = 0; i < 20; ++i) {
    round(limit, false);
  }
  EXPECT_EQ(limit.limit(), 2);
}

}  // namespace
