// S42 on paper: an edge with the servers a and b.
#include "tests/properties/duties/duty_test.h"

namespace properties {
namespace {

class RotationTest : public DutyTest {
 protected:
  RotationTest() { stage.emit(traffic::ServersKnown{"edge", {"a", "b"}, {0, 0}, {}}); }

  void asks(const std::string& server) {
    stage.emit(traffic::ServerAsked{"edge", server, 1, "a", 0, "ann"});
  }
  void a_fails(int times) {
    for (int i = 0; i < times; ++i) {
      pass(2);
      asks("a");
      stage.emit(traffic::ServerAnswered{"edge", "a", 0, 1});
    }
  }
};

TEST_F(RotationTest, FiveFailuresCostThirtySeconds) {
  a_fails(5);
  stage.emit(traffic::ServerEjected{"edge", "a", 30'000});
  pass(29);
  asks("b");
  pass(1);
  asks("a");
  EXPECT_EQ(stage.complaint("S42"), "");
}

TEST_F(RotationTest, AServerThatKeepsFailingMustBeLeftOut) {
  a_fails(6);
  EXPECT_EQ(stage.complaint("S42"), "edge does not leave out a, which has failed five times");
}

TEST_F(RotationTest, FourFailuresAreTooFew) {
  a_fails(4);
  stage.emit(traffic::ServerEjected{"edge", "a", 30'000});
  EXPECT_EQ(stage.complaint("S42"),
            "edge leaves out a for 30000 ms after 4 failures in a row, as ejection number 1");
}

TEST_F(RotationTest, AUserComesBackToHisServer) {
  a_fails(1);
  asks("b");
  stage.emit(traffic::ServerAnswered{"edge", "b", 1, 1});
  EXPECT_EQ(stage.complaint("S42"), "");
  pass(1);
  asks("b");
  EXPECT_EQ(stage.complaint("S42"),
            "edge keeps ann away from a, which has 0 calls to answer, and asks b, which has 0");
}

TEST_F(RotationTest, AServerThatWasDownNeedsTwoHealthChecks) {
  asks("a");
  stage.emit(traffic::ServerAnswered{"edge", "a", 0, 0});
  pass(1);
  stage.emit(traffic::ServerReturned{"edge", "a"});
  EXPECT_EQ(stage.complaint("S42"),
            "edge takes a back without two health checks since it was down");
}

}  // namespace
}  // namespace properties
