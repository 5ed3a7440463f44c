// How many calls may be repeated.
#include "system/traffic/retry_budget.h"

#include <gtest/gtest.h>

namespace {

using namespace std::chrono_literals;

int taken(traffic::RetryBudget& budget, env::Instant now, int wanted) {
  int got = 0;
  for (int i = 0; i < wanted; ++i) {
    got += budget.take(now) ? 1 : 0;
  }
  return got;
}

TEST(RetryBudget, AFifthOfTheCallsAndTenMore) {
  const env::Instant now = env::Instant{} + 1h;
  for (const int calls : {1, 50, 1000}) {
    traffic::RetryBudget budget;
    for (int i = 0; i < calls; ++i) {
      budget.called(now);
    }
    EXPECT_EQ(taken(budget, now, 10'000), 10 + (calls + 4) / 5) << calls;
  }
}

TEST(RetryBudget, OnlyTheLastTenSecondsCount) {
  traffic::RetryBudget budget;
  const env::Instant now = env::Instant{} + 1h;
  for (int i = 0; i < 100; ++i) {
    budget.called(now);
  }
  EXPECT_EQ(taken(budget, now, 1000), 30);
  EXPECT_EQ(taken(budget, now + 5s, 1000), 0);
  budget.called(now + 20s);
  EXPECT_EQ(taken(budget, now + 20s, 1000), 11);
}

}  // namespace
