// What users get, second by second, and the property that judges it.
#include "properties/lottery/evidence/pulse.h"

#include <gtest/gtest.h>

#include "properties/lottery/traffic/recovers.h"
#include "properties/lottery/reference/reference.h"
#include "system/lottery/protocol/events.h"

namespace properties {
namespace {

simnet::Time at(std::int64_t ms) { return simnet::Time(std::chrono::milliseconds(ms)); }

class PulseTest : public testing::Test {
 protected:
  template <class Event>
  void tell(std::int64_t ms, const Event& event) {
    pulse.observe(at(ms), env::EventRef::of(event));
  }
  // Every 100 ms a user asks; `answered` of ten get an answer.
  void ask(std::int64_t from_s, std::int64_t until_s, int answered) {
    for (std::int64_t ms = from_s * 1000; ms < until_s * 1000; ms += 100) {
      if (ms / 100 % 10 < answered) {
        tell(ms, lottery::ClientReplied{"ann", "hold", "k", 201, "{}", 1});
      } else {
        tell(ms, lottery::UserRepeated{"ann", "k", "retry"});
      }
    }
  }
  std::uint64_t violations(const std::vector<Span>& steady) {
    Recovers recovers(pulse);
    recovers.set_row(*find_property("L6"));
    FinalState final{};
    final.healed = true;
    final.steady = steady;
    recovers.at_end(final, Reference());
    return recovers.violation_count();
  }

  Pulse pulse;
};

TEST_F(PulseTest, CountsWishesAnswersAndWhatNobodyAnswered) {
  tell(100, lottery::UserIntent{"ann", "ann/1", "h1", 1, 1});
  tell(200, lottery::UserIntent{"ann", "ann/1", "h1", 1, 1});  // again, after a restart
  tell(300, lottery::ClientReplied{"ann", "hold", "h1", 201, "{}", 1});
  tell(1100, lottery::ClientReplied{"ann", "pay", "p1", 200, "{}", 2});
  tell(1200, lottery::ClientLooked{"bob", 1, "/v1/draws/d", "session", 0});
  tell(2200, lottery::ClientLooked{"bob", 2, "/v1/draws/d", "session", 0});
  tell(2300, lottery::ClientSaw{"bob", 2, 200, "{}", 2});
  ASSERT_EQ(pulse.seconds().size(), 3u);
  EXPECT_EQ(pulse.seconds()[0].wishes, 1);
  EXPECT_EQ(pulse.seconds()[0].reserved, 1);
  EXPECT_EQ(pulse.seconds()[1].paid, 1);
  EXPECT_EQ(pulse.seconds()[2].failed, 1);
  EXPECT_EQ(pulse.between(0, 99).answered, 3);
}

TEST_F(PulseTest, ReadsThatOverlapAndAreAnsweredHaveNotFailed) {
  tell(900, lottery::ClientLooked{"bob", 1, "/v1/balance", "session", 0});
  tell(910, lottery::ClientLooked{"bob", 2, "/v1/purchases/p1.0", "session", 0});
  tell(920, lottery::ClientLooked{"bob", 3, "/v1/balance", "session", 0});
  tell(1010, lottery::ClientSaw{"bob", 3, 200, "{}", 2});
  tell(1020, lottery::ClientSaw{"bob", 1, 200, "{}", 2});
  EXPECT_EQ(pulse.between(0, 99).failed, 1) << "the second one";
  tell(1030, lottery::ClientSaw{"bob", 2, 200, "{}", 2});
  EXPECT_EQ(pulse.between(0, 99).failed, 0);
  EXPECT_EQ(pulse.between(0, 99).answered, 3);
}

TEST_F(PulseTest, AfterTwentySecondsNineOfTenHaveToBeServed) {
  ask(0, 50, 5);
  ask(50, 100, 9);
  EXPECT_EQ(violations({{at(0), at(30'000)}}), 1u);
  EXPECT_EQ(violations({{at(10'000), at(29'000)}}), 0u) << "it had no time to recover";
  EXPECT_EQ(violations({{at(30'000), at(100'000)}}), 0u);
  EXPECT_EQ(recovered_at(pulse, 0), 50);
}

TEST_F(PulseTest, TooFewRequestsSayNothing) {
  tell(100, lottery::UserRepeated{"ann", "k", "retry"});
  tell(99'000, lottery::UserRepeated{"ann", "k", "retry"});
  EXPECT_EQ(violations({{at(0), at(100'000)}}), 0u);
  EXPECT_EQ(recovered_at(pulse, 0), -1);
}

}  // namespace
}  // namespace properties
