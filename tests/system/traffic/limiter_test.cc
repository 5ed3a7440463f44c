// What is refused when there is too much to do.
#include "system/traffic/limiter.h"

#include <gtest/gtest.h>

#include <list>

#include "tests/support/sim_machines.h"

namespace {

using namespace std::chrono_literals;
using traffic::Importance;
using traffic::Limiter;

class LimiterTest : public testing::Test {
 protected:
  // Begins as many requests as are admitted.
  std::size_t fill(Importance importance) {
    const std::size_t before = works.size();
    while (works.size() < 10'000 && limiter.admits(importance)) {
      works.emplace_back(limiter, importance);
    }
    return works.size() - before;
  }
  // Reads that take so long, one round after the other.
  void work(env::Duration took, int rounds) {
    for (int i = 0; i < rounds; ++i) {
      fill(Importance::look);
      machines.run(took);
      works.clear();
    }
  }

  support::SimMachines machines;
  Limiter limiter{machines.left()};
  std::list<Limiter::Work> works;
};

TEST_F(LimiterTest, WhoOnlyLooksIsRefusedFirstAndWhoPaysNever) {
  const auto limit = static_cast<std::size_t>(limiter.limit());
  EXPECT_EQ(fill(Importance::look), limit * 3 / 4);
  EXPECT_EQ(fill(Importance::reserve), limit / 4);
  EXPECT_TRUE(limiter.admits(Importance::pay));
  works.emplace_back(limiter, Importance::pay);
  works.pop_front();
  EXPECT_TRUE(limiter.admits(Importance::reserve)) << "a payment takes nobody's place";
}

TEST_F(LimiterTest, TheLimitGrowsWhileReadsAreFastAndShrinksWhenTheyAreSlow) {
  const std::int64_t first = limiter.limit();
  work(20ms, 50);
  const std::int64_t grown = limiter.limit();
  EXPECT_GT(grown, 2 * first);
  work(3s, 20);
  EXPECT_LT(limiter.limit(), grown / 4);
  work(20ms, 50);
  EXPECT_GE(limiter.limit(), grown / 2) << "it recovers";
}

}  // namespace
