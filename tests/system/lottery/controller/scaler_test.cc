// How many app servers there should be.
#include "system/lottery/controller/scaler.h"

#include <gtest/gtest.h>

namespace lottery_test {
namespace {

using namespace std::chrono_literals;
using lottery::Demand;
using lottery::Scaler;

env::Instant when(env::Duration time) { return env::Instant{} + 1h + time; }

TEST(Scaler, MoreServersComeAtOnceButNotWithoutBounds) {
  Scaler scaler({2, 12, 10});
  EXPECT_EQ(scaler.decide(2, {21, 0, true}, when(0s)), 2) << "a tenth more is within the noise";
  EXPECT_EQ(scaler.decide(2, {35, 0, true}, when(0s)), 4);
  EXPECT_EQ(scaler.decide(2, {0, 35, true}, when(0s)), 4) << "what is expected counts as well";
  EXPECT_EQ(scaler.decide(2, {500, 0, true}, when(0s)), 6);
  EXPECT_EQ(scaler.decide(6, {500, 0, true}, when(0s)), 12);
  EXPECT_EQ(scaler.decide(2, {500, 0, false}, when(0s)), 6) << "part of the load is load";
}

TEST(Scaler, FewerServersComeOneByOneAfterACalmHalfMinute) {
  Scaler scaler({2, 12, 10});
  EXPECT_EQ(scaler.decide(6, {60, 0, true}, when(0s)), 6);
  EXPECT_EQ(scaler.decide(6, {5, 0, true}, when(29s)), 6);
  EXPECT_EQ(scaler.decide(6, {5, 0, true}, when(30s)), 5);
  EXPECT_EQ(scaler.decide(5, {5, 0, true}, when(59s)), 5);
  EXPECT_EQ(scaler.decide(5, {5, 0, true}, when(60s)), 4);
  EXPECT_EQ(scaler.decide(2, {0, 0, true}, when(900s)), 2) << "the floor";
}

TEST(Scaler, SilenceIsNoCalm) {
  Scaler scaler({2, 12, 10});
  for (int second = 0; second < 600; second += 2) {
    EXPECT_EQ(scaler.decide(6, {0, 0, false}, when(std::chrono::seconds(second))), 6);
  }
}

}  // namespace
}  // namespace lottery_test
