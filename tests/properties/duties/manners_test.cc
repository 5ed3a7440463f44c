// S45 on paper.
#include "tests/properties/duties/duty_test.h"

namespace properties {
namespace {

class MannersTest : public DutyTest {
 protected:
  void says(const std::string& status) {
    stage.emit(lottery::PageStatus{"ann", "hold", "k", status});
  }
};

TEST_F(MannersTest, AnOrderIsPendingBeforeItHasAnOutcome) {
  says("rejected");
  EXPECT_EQ(stage.complaint("S45"),
            "ann's page says that hold k is rejected, and has not said that it is under way");
}

TEST_F(MannersTest, WhoIsInTheQueueIsToldSo) {
  says("pending");
  stage.emit(lottery::UserQueued{"edge", "ann"});
  stage.emit(lottery::UserLeftQueue{"ann"});
  EXPECT_EQ(stage.complaint("S45"), "ann's page does not say that they are in the queue");
}

TEST_F(MannersTest, AndNobodyElse) {
  says("pending");
  says("waiting");
  EXPECT_EQ(stage.complaint("S45"),
            "ann's page says that hold k is waiting, and no edge has put them in the queue");
}

TEST_F(MannersTest, OnlyTheUserGivesUp) {
  says("pending");
  says("given_up");
  EXPECT_EQ(stage.complaint("S45"),
            "ann's page says that hold k is given_up, and they still want it");
}

TEST_F(MannersTest, ACartIsTriedFourTimes) {
  stage.emit(lottery::PageStatus{"ann", "shop", "", "loading"});
  stage.emit(lottery::PageStatus{"ann", "cart", "", "loading"});
  for (int i = 0; i < 5; ++i) {
    EXPECT_EQ(stage.complaint("S45"), "");
    stage.emit(lottery::CartSent{"ann", 1});
  }
  EXPECT_EQ(stage.complaint("S45"), "ann's page tries more than four times to store a cart");
}

TEST_F(MannersTest, PausesThatNeverGrowAreNoticed) {
  for (int i = 0; i < 10; ++i) {
    EXPECT_EQ(stage.complaint("S45"), "");
    stage.emit(lottery::UserRepeated{"ann", "k", "retry", 150});
  }
  EXPECT_EQ(stage.complaint("S45"), "ann's page does not wait longer after each failure");
}

TEST_F(MannersTest, AfterACommonFailureThePagesWithShortPausesComeFirst) {
  for (const std::int64_t pause_ms : {150, 300, 600, 10}) {
    for (int user = 0; user < 40; ++user) {
      stage.emit(lottery::UserRepeated{"user-" + std::to_string(user), "k", "retry", pause_ms});
    }
  }
  EXPECT_EQ(stage.complaint("S45"), "");
}

TEST_F(MannersTest, APauseMayDoubleEachTime) {
  for (const std::int64_t pause_ms : {200, 400, 801}) {
    EXPECT_EQ(stage.complaint("S45"), "");
    stage.emit(lottery::UserRepeated{"ann", "k", "retry", pause_ms});
  }
  EXPECT_EQ(stage.complaint("S45"), "ann's page waits 801 ms before repetition number 3 of k");
}

}  // namespace
}  // namespace properties
