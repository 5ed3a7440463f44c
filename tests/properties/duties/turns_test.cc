// S40 on paper: one edge, which may let in a user each second until a planner gives it more.
#include "tests/properties/duties/duty_test.h"

namespace properties {
namespace {

class TurnsTest : public DutyTest {
 protected:
  TurnsTest() {
    stage.world.set_up.admissions = 20;
    stage.emit(traffic::ServersKnown{"edge", {"a"}, {0}, {}});
  }

  void waits(const std::string& user) { stage.emit(lottery::UserQueued{"edge", user}); }
  void gets_in(const std::string& user) { stage.emit(lottery::UserAdmitted{"edge", user, 20}); }
  void ann_and_bob_wait() {
    waits("ann");
    pass(1);
    waits("bob");  // there is room for one, and that is for ann
  }
};

TEST_F(TurnsTest, UsersGetInInTheOrderInWhichTheyCame) {
  ann_and_bob_wait();
  gets_in("ann");
  pass(1);
  gets_in("bob");
  EXPECT_EQ(stage.complaint("S40"), "");
}

TEST_F(TurnsTest, NobodyTakesTheRoomOfAnother) {
  ann_and_bob_wait();
  gets_in("bob");
  EXPECT_EQ(stage.complaint("S40"),
            "edge lets in bob, who has 1 users before them, and there is room for 1");
}

TEST_F(TurnsTest, NobodyWaitsWhileThereIsRoom) {
  ann_and_bob_wait();
  waits("ann");
  EXPECT_EQ(stage.complaint("S40"),
            "edge does not let in ann, who has 0 users before them, and there is room for 1");
}

TEST_F(TurnsTest, NoPlaceIsGivenTwice) {
  pass(2);
  gets_in("ann");
  gets_in("ann");
  EXPECT_EQ(stage.complaint("S40"), "edge gives ann a second place in the sale");
}

TEST_F(TurnsTest, WhoseFiveMinutesAreOverGetsANewPlace) {
  pass(1);
  gets_in("ann");
  for (int round = 0; round < 10; ++round) {
    pass(30);
    stage.emit(lottery::ShareTaken{"edge", 20});
  }
  gets_in("ann");
  EXPECT_EQ(stage.complaint("S40"), "");
}

TEST_F(TurnsTest, TheSharesStayWithinTheLimit) {
  stage.emit(lottery::ShareTaken{"edge", 20});
  EXPECT_EQ(stage.complaint("S40"), "");
  stage.emit(lottery::ShareTaken{"edge", 21});
  EXPECT_EQ(stage.complaint("S40"),
            "the edges may let in 21 users in ten seconds, and the limit is 20");
}

TEST_F(TurnsTest, AFaultEndsTheJudgement) {
  ann_and_bob_wait();
  strike();
  gets_in("bob");
  EXPECT_EQ(stage.complaint("S40"), "");
}

}  // namespace
}  // namespace properties
