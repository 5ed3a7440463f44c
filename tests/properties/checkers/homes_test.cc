// S39 on paper: an edge with the servers a and b in its region, the spare c, and one far away.
#include "system/lottery/protocol/events.h"
#include "system/traffic/events.h"
#include "tests/properties/checkers/stage.h"

namespace properties {
namespace {

class HomesTest : public testing::Test {
 protected:
  HomesTest() {
    stage.world.regions = {{"far", "there"}, {"far-edge", "there"}};
    start();
  }

  void start(const std::string& edge = "edge") {
    stage.emit(traffic::ServersKnown{edge, {"a", "b", "c", "far"}, {0, 0, 0, 0}, {"c"}});
  }
  void asks(const std::string& user, const std::string& home) {
    stage.emit(lottery::ClientStarted{user});
    stage.emit(traffic::ServerAsked{"edge", home, 1, home, 0, user});
  }
  void spread(int at_a, int at_b) {
    for (int i = 0; i < at_a + at_b; ++i) {
      asks("user-" + std::to_string(i), i < at_a ? "a" : "b");
    }
    stage.finish();
  }
  std::string complaint() const { return stage.complaint("S39"); }

  Stage stage;
};

TEST_F(HomesTest, AHomeOutlivesARestartOfTheEdge) {
  asks("ann", "a");
  start();
  asks("ann", "a");
  EXPECT_EQ(complaint(), "");
  start();
  asks("ann", "b");
  EXPECT_EQ(complaint(), "edge moves the home of ann from a to b, although both were there before");
}

TEST_F(HomesTest, ASpareTakesUsersOnlyForItself) {
  asks("ann", "a");
  asks("bob", "a");
  stage.emit(lottery::SparesKnown{"edge", 1, {"c"}});
  asks("ann", "c");
  stage.emit(lottery::SparesKnown{"edge", 2, {}});
  asks("ann", "a");
  EXPECT_EQ(complaint(), "");
  stage.emit(lottery::SparesKnown{"edge", 3, {"c"}});
  asks("bob", "b");
  EXPECT_NE(complaint(), "");
}

TEST_F(HomesTest, AServerFarAwayIsAHomeOnlyIfItsRegionHasNoEdge) {
  asks("ann", "far");
  EXPECT_EQ(complaint(), "");
  start("far-edge");
  asks("bob", "far");
  EXPECT_EQ(complaint(), "edge in here gives bob a home at far in there, although a is near");
}

TEST_F(HomesTest, OnlyUsersHaveHomes) {
  stage.emit(traffic::ServerAsked{"edge", "a", 1, "a", 0, "/v1/holds"});
  EXPECT_EQ(complaint(), "edge chooses a server for \"/v1/holds\", which is no user");
}

TEST_F(HomesTest, ChanceExplainsAnUnevenSpread) {
  spread(81, 19);
  EXPECT_EQ(complaint(), "");
}

TEST_F(HomesTest, ButNotOneThatIsMoreUneven) {
  spread(82, 18);
  EXPECT_EQ(complaint(),
            "edge gives 82 of 100 users a home at a, which is one of 2 servers of its region");
}

}  // namespace
}  // namespace properties
