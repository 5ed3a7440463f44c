// S22 on paper: one edge and two or three servers.
#include "properties/lottery/traffic/spreads_load.h"

#include "tests/properties/checkers/stage.h"

namespace properties {
namespace {

class SpreadsLoadTest : public ::testing::Test {
 protected:
  void knows(std::vector<std::string> servers) {
    std::vector<std::int64_t> tiers(servers.size());
    stage.emit(traffic::ServersKnown{"edge", std::move(servers), std::move(tiers), {}});
  }
  void asks(const std::string& server, std::int64_t choice = 1, const std::string& own = "",
            std::int64_t place = 0) {
    stage.emit(traffic::ServerAsked{"edge", server, choice, own.empty() ? server : own, place});
  }
  void answers(const std::string& server) {
    stage.emit(traffic::ServerAnswered{"edge", server, 1, 1});
  }
  void cannot_be_reached(const std::string& server) {
    stage.emit(traffic::ServerAnswered{"edge", server, 0, 0});
  }
  void leaves_out(const std::string& server) {
    stage.emit(traffic::ServerEjected{"edge", server, 30'000});
  }
  bool wrong() { return stage.violates("S22"); }

  Stage stage;
};

TEST_F(SpreadsLoadTest, FourCallsMoreThanTwiceAsManyAreTooMany) {
  knows({"a", "b"});
  for (int i = 0; i < 5; ++i) {
    asks("a");
    EXPECT_FALSE(wrong()) << stage.failures();
  }
  asks("a");
  EXPECT_TRUE(wrong());
}

TEST_F(SpreadsLoadTest, AnsweredCallsCountNoMoreAndARestartForgetsAll) {
  knows({"a", "b"});
  for (int i = 0; i < 50; ++i) {
    asks("a");
    answers("a");
  }
  for (int i = 0; i < 5; ++i) {
    asks("a");
  }
  knows({"a", "b"});
  asks("a");
  EXPECT_FALSE(wrong()) << stage.failures();
}

TEST_F(SpreadsLoadTest, WhoHasNoChoiceIsNotToBlame) {
  knows({"a", "b"});
  cannot_be_reached("b");
  for (int i = 0; i < 2; ++i) {
    asks("a");
  }
  leaves_out("b");
  for (int i = 0; i < 15; ++i) {
    asks("a");
  }
  EXPECT_FALSE(wrong()) << stage.failures();
}

TEST_F(SpreadsLoadTest, AServerThatWasLeftOutIsAskedOnlyAsTheLast) {
  knows({"a", "b", "c"});
  leaves_out("a");
  asks("a", 3);
  EXPECT_FALSE(wrong()) << stage.failures();
  asks("a");
  EXPECT_TRUE(wrong());
}

TEST_F(SpreadsLoadTest, TwoOfThreeAreTooManyToLeaveOut) {
  knows({"a", "b", "c"});
  leaves_out("a");
  EXPECT_FALSE(wrong()) << stage.failures();
  leaves_out("b");
  EXPECT_TRUE(wrong());
}

TEST_F(SpreadsLoadTest, AServerThatCannotBeReachedIsAskedAgainWhenItHasReturned) {
  knows({"a", "b"});
  cannot_be_reached("a");
  stage.emit(traffic::ServerReturned{"edge", "a"});
  asks("a", 1, "a", 50);
  EXPECT_FALSE(wrong()) << stage.failures();
  asks("a", 1, "a", 900);  // it would have this user back in nine seconds
  EXPECT_TRUE(wrong());
}

TEST_F(SpreadsLoadTest, NobodyIsTakenAwayFromHisServerWithoutAReason) {
  knows({"a", "b"});
  for (int i = 0; i < 5; ++i) {
    asks("a");
  }
  asks("b", 1, "a");
  EXPECT_FALSE(wrong()) << stage.failures();
  answers("a");
  answers("b");
  asks("b", 1, "a");
  EXPECT_TRUE(wrong());
}

TEST_F(SpreadsLoadTest, AFifthOfTheCallsMayBeRepeatedAndAFewMore) {
  knows({"a", "b"});
  const auto second = stage.seconds;
  const auto ask_in_that_second = [&](std::int64_t choice) {
    asks("a", choice);
    answers("a");
    stage.seconds = second;
  };
  for (int i = 0; i < 50; ++i) {
    ask_in_that_second(1);
  }
  for (int i = 0; i < 21; ++i) {
    ask_in_that_second(2);
  }
  EXPECT_FALSE(wrong()) << stage.failures();
  ask_in_that_second(2);
  EXPECT_TRUE(wrong());
}

TEST_F(SpreadsLoadTest, OnlyAFullServerRefusesAndNeverAPayment) {
  stage.emit(traffic::RequestRefused{"edge", "look", 15, 20});
  stage.emit(traffic::RequestRefused{"edge", "reserve", 20, 20});
  EXPECT_FALSE(wrong()) << stage.failures();
  stage.emit(traffic::RequestRefused{"edge", "reserve", 19, 20});
  EXPECT_TRUE(wrong());
}

TEST_F(SpreadsLoadTest, WhoPaysIsNeverRefused) {
  stage.emit(traffic::RequestRefused{"edge", "pay", 200, 20});
  EXPECT_TRUE(wrong());
}

}  // namespace
}  // namespace properties
