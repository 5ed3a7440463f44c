// S44 and L15 on paper: two to eight app servers, each good for ten requests a second.
#include "tests/properties/duties/duty_test.h"

namespace properties {
namespace {

class PlannerDutiesTest : public DutyTest {
 protected:
  PlannerDutiesTest() {
    stage.world.set_up.requests_per_server = 10;
    stage.emit(lottery::FleetPlanned{"planner", 0, 2, 2, 2, 10, 0, 0, 0, 0, 8});
  }

  void plans(std::int64_t load, std::int64_t before, std::int64_t servers) {
    stage.emit(lottery::FleetPlanned{"planner", 0, before, servers, 2, 10, 1, 0, load, 0, 8});
  }
};

TEST_F(PlannerDutiesTest, ServersAreAddedAtOnce) {
  plans(22, 2, 2);
  plans(45, 2, 5);
  EXPECT_EQ(stage.complaint("S44"), "");
  plans(70, 5, 6);
  EXPECT_EQ(stage.complaint("S44"),
            "planner goes from 5 to 6 app servers at 70 requests per second, and the rules say 7");
}

TEST_F(PlannerDutiesTest, OneIsGivenBackAfterEachHalfMinuteOfCalm) {
  plans(0, 5, 5);
  pass(30);
  plans(0, 5, 4);
  pass(29);
  EXPECT_EQ(stage.complaint("S44"), "");
  plans(0, 4, 3);
  EXPECT_EQ(stage.complaint("S44"),
            "planner goes from 4 to 3 app servers at 0 requests per second, and the rules say 4");
}

TEST_F(PlannerDutiesTest, SomebodyMustPlan) {
  plans(0, 2, 2);
  pass(13);
  EXPECT_EQ(stage.complaint("L15"), "");
  pass(1);
  EXPECT_EQ(stage.complaint("L15"),
            "it takes more than 13000 ms to make the next plan, although no fault has struck");
}

TEST_F(PlannerDutiesTest, TheLoadIsWhatHasReachedTheEdges) {
  stage.apply({lottery::AcquireLock{"planner", "capacity", 60'000'000}});
  for (const std::int64_t load : {0, 0, 0, 9}) {
    EXPECT_EQ(stage.complaint("L15"), "");
    pass(2);
    plans(load, 2, 2);
  }
  EXPECT_EQ(stage.complaint("L15"),
            "planner has measured 9 requests per second, and there were 0 to 0");
}

TEST_F(PlannerDutiesTest, APlanIsCarriedOutUnlessTheLedgerRefusesIt) {
  for (const bool is_refused : {true, false}) {
    EXPECT_EQ(stage.complaint("L15"), "");
    plans(0, 2, 3);
    if (is_refused) {
      stage.apply({lottery::PutPlan{"capacity", 1, 1, "{}"}});
    }
    for (int round = 0; round < 3; ++round) {
      pass(7);
      plans(0, 3, 3);
    }
  }
  EXPECT_EQ(stage.complaint("L15"),
            "it takes more than 20000 ms to have the provider carry out the plan, although no "
            "fault has struck");
}

TEST_F(PlannerDutiesTest, ASpareIsNotStoppedWhileAnEdgeUsesIt) {
  stage.emit(lottery::SparesKnown{"edge", 1, {"spare"}});
  stage.emit(lottery::ServerEnded{"spare"});
  EXPECT_EQ(stage.complaint("L15"), "spare is stopped while edge still sends users to it");
}

}  // namespace
}  // namespace properties
