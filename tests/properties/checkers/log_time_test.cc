// S34: log time that jumps ahead of most clocks is noticed.
#include "properties/lottery/replication/log_time.h"

#include <gtest/gtest.h>

#include "tests/properties/checkers/stage.h"

namespace properties {
namespace {

constexpr std::int64_t kSecond_us = 1'000'000;
constexpr std::int64_t kHour_us = 3600 * kSecond_us;

class LogTimeTest : public testing::Test {
 protected:
  // An entry that is `after_us` later than the one before, while most clocks show `most_us`.
  void entry(std::int64_t after_us, std::int64_t most_us) {
    stage.emit(MostClocks{most_us});
    stage.apply({lottery::AcquireLock{"ann", "r", 1}}, after_us);
  }

  Stage stage;
};

TEST_F(LogTimeTest, FollowsMostClocks) {
  entry(kHour_us, stage.now_us + kHour_us);
  entry(kHour_us, stage.now_us + kHour_us - 100 * kSecond_us);
  EXPECT_FALSE(stage.violates("S34")) << stage.failures();
}

TEST_F(LogTimeTest, DoesNotFollowOneThatIsAhead) {
  entry(kSecond_us, stage.now_us + kSecond_us);
  EXPECT_FALSE(stage.violates("S34"));
  entry(kHour_us, stage.now_us + kSecond_us);
  EXPECT_TRUE(stage.violates("S34"));
}

// Until it is set back, the log is written, and each entry needs a time of its own.
TEST_F(LogTimeTest, CreepsWhenMostClocksWereSetBack) {
  entry(kHour_us, stage.now_us + kHour_us);
  entry(1, stage.now_us - kHour_us);
  EXPECT_FALSE(stage.violates("S34")) << stage.failures();
}

TEST_F(LogTimeTest, RunsOnOnlyUntilTheLeaderCanKnowThatMostClocksWereSetBack) {
  entry(kHour_us, stage.now_us + kHour_us);
  entry(2 * kSecond_us, stage.now_us - kHour_us);
  EXPECT_FALSE(stage.violates("S34")) << stage.failures();
  stage.seconds += 150;
  entry(150 * kSecond_us, stage.now_us + 150 * kSecond_us - kHour_us);
  EXPECT_TRUE(stage.violates("S34"));
}

}  // namespace
}  // namespace properties
