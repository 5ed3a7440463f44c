// When a service that fails is left alone.
#include "system/traffic/breaker.h"

#include <gtest/gtest.h>

namespace {

using namespace std::chrono_literals;

env::Instant moment(env::Duration time) { return env::Instant{} + 1h + time; }

TEST(Breaker, OpensWhenHalfOfFiveFailedAndOneCallClosesIt) {
  traffic::Breaker breaker;
  for (int i = 0; i < 2; ++i) {
    EXPECT_FALSE(breaker.ended(true, moment(0s)));
    EXPECT_FALSE(breaker.ended(false, moment(0s)));
  }
  EXPECT_TRUE(breaker.allows(moment(0s)));
  EXPECT_TRUE(breaker.ended(false, moment(0s)));
  EXPECT_FALSE(breaker.allows(moment(4s)));
  EXPECT_TRUE(breaker.allows(moment(5s)));
  EXPECT_FALSE(breaker.allows(moment(5s))) << "one tries, and the others wait for it";
  breaker.ended(true, moment(6s));
  EXPECT_TRUE(breaker.allows(moment(6s)));
  EXPECT_FALSE(breaker.ended(false, moment(6s))) << "what was before is forgotten";
}

TEST(Breaker, ACallFromBeforeItOpenedDoesNotCloseIt) {
  traffic::Breaker breaker;
  for (int i = 0; i < 5; ++i) {
    breaker.ended(false, moment(0s));
  }
  breaker.ended(true, moment(1s));
  EXPECT_FALSE(breaker.allows(moment(2s)));
  ASSERT_TRUE(breaker.allows(moment(5s)));
  breaker.ended(false, moment(6s));
  EXPECT_FALSE(breaker.allows(moment(9s))) << "the try has failed";
  EXPECT_TRUE(breaker.allows(moment(10s)));
}

}  // namespace
