// L17, and the return of a single page (S33), on paper.
#include "tests/properties/duties/duty_test.h"

namespace properties {
namespace {

class LivePagesTest : public DutyTest {
 protected:
  LivePagesTest() {
    stage.apply({lottery::OpenDraw{"d", "s", 3, 200, 1'000'000'000, 60'000'000}});
    stage.emit(lottery::PageConnected{"ann", "edge"});
  }

  void shows(const std::string& topic, const std::string& body) {
    stage.emit(lottery::PageShowed{"ann", topic, "e", 0, 1, body});
  }
};

TEST_F(LivePagesTest, APageFillsAndCountsItself) {
  shows("draw:d", "");
  shows("here", "0");
  shows("here", "1");
  pass(60);
  EXPECT_EQ(stage.complaint("L17"), "");
}

TEST_F(LivePagesTest, AnEmptyPageIsNoticed) {
  pass(3);
  EXPECT_EQ(stage.complaint("L17"),
            "it takes more than 2000 ms to show a draw on the page of ann, although no fault has "
            "struck");
}

TEST_F(LivePagesTest, AWrongCountIsNoticed) {
  shows("draw:d", "");
  shows("here", "2");
  pass(26);
  EXPECT_EQ(stage.complaint("L17"),
            "it takes more than 25000 ms to show on every page how many are connected, although "
            "no fault has struck");
}

TEST_F(LivePagesTest, APageComesBackWithinFiveSeconds) {
  strike();
  for (const std::int64_t seconds : {5, 6}) {
    EXPECT_EQ(stage.complaint("S33"), "");
    stage.emit(lottery::PageDisconnected{"ann"});
    pass(seconds);
    stage.emit(lottery::PageCalls{"ann"});
  }
  EXPECT_EQ(stage.complaint("S33"),
            "ann's page has been without an edge for 6000 ms before it looks for one");
}

}  // namespace
}  // namespace properties
