#include "system/traffic/outliers.h"

#include <gtest/gtest.h>

namespace {

using namespace std::chrono_literals;

env::Instant after(env::Duration time) { return env::Instant{} + 1h + time; }

// Returns for how long the last of the failures ejected the server.
env::Duration fail(traffic::Outliers& outliers, std::size_t server, int times, env::Instant now) {
  env::Duration out{};
  for (int i = 0; i < times; ++i) {
    out = outliers.failed(server, now);
  }
  return out;
}

TEST(Outliers, FiveFailuresInARowEjectAndAnAnswerInBetweenForgives) {
  traffic::Outliers outliers(3);
  EXPECT_EQ(fail(outliers, 1, 4, after(0s)), 0s);
  outliers.served(1);
  EXPECT_EQ(fail(outliers, 1, 4, after(0s)), 0s);
  EXPECT_EQ(fail(outliers, 1, 1, after(0s)), 30s);
  EXPECT_TRUE(outliers.is_ejected(1, after(29s)));
  EXPECT_FALSE(outliers.is_ejected(1, after(30s)));
}

TEST(Outliers, EachTimeItTakesLongerUpToFiveMinutes) {
  traffic::Outliers outliers(2);
  env::Duration now{};
  for (int time = 1; time <= 12; ++time) {
    EXPECT_EQ(fail(outliers, 0, 5, after(now)), std::min<env::Duration>(time * 30s, 5min));
    now += 5min;
  }
}

TEST(Outliers, OneInTenIsOutAtOnceAndAlwaysOneMayBe) {
  for (const std::size_t servers : {2U, 4U, 19U, 20U, 39U, 40U}) {
    traffic::Outliers outliers(servers);
    std::size_t out = 0;
    for (std::size_t server = 0; server < servers; ++server) {
      out += fail(outliers, server, 5, after(0s)) > 0s ? 1 : 0;
    }
    EXPECT_EQ(out, std::max<std::size_t>(1, servers / 10)) << servers;
  }
}

TEST(Outliers, TheOnlyServerStays) {
  traffic::Outliers outliers(1);
  EXPECT_EQ(fail(outliers, 0, 100, after(0s)), 0s);
}

}  // namespace
