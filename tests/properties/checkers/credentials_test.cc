// S54, S55 and S57 on histories of one account.
#include <gtest/gtest.h>

#include "system/lottery/protocol/player_events.h"
#include "tests/properties/checkers/stage.h"

namespace properties {
namespace {

class Credentials : public testing::Test {
 protected:
  Credentials() {
    stage_.world.struck = {faults::Kind::crash};
    answer(ask("sign-up", "", "first", "first"), "", "a");
  }

  std::int64_t ask(const char* deed, const char* login, const char* password = "",
                   const char* new_password = "", const char* factor = "") {
    stage_.emit(lottery::AccountAsked{"ada", requests_, deed, login, password, new_password, "",
                                      factor, 0});
    return requests_++;
  }
  void answer(std::int64_t request, const char* refused = "", const char* login = "") {
    stage_.emit(lottery::AccountAnswered{"ada", request, refused, login});
  }
  void wait_a_minute() { stage_.seconds += 61; }
  bool holds(const char* id) const { return stage_.oracle.property(id).holds(); }

 private:
  Stage stage_;
  std::int64_t requests_ = 0;
};

TEST_F(Credentials, ASignInThatHasEndedMayBeBelievedForAMinute) {
  answer(ask("sign-out", "a"));
  answer(ask("who", "a"));
  EXPECT_TRUE(holds("S54"));
  wait_a_minute();
  answer(ask("who", "a"));
  EXPECT_FALSE(holds("S54"));
}

TEST_F(Credentials, ASignInEndsWithItsPasswordEvenIfBothOverlap) {
  const std::int64_t thief = ask("sign-in", "", "first");
  answer(ask("password", "a", "first", "second"), "", "b");
  answer(thief, "", "c");
  wait_a_minute();
  answer(ask("who", "b"));
  EXPECT_TRUE(holds("S54"));
  answer(ask("who", "c"));
  EXPECT_FALSE(holds("S54"));
}

TEST_F(Credentials, AChangeWithoutAnAnswerAllowsBothOutcomes) {
  ask("password", "a", "first", "second");
  answer(ask("sign-in", "", "first"), "", "b");
  answer(ask("sign-in", "", "first"), "password");
  answer(ask("sign-in", "", "second"), "", "c");
  EXPECT_TRUE(holds("S54") && holds("S57"));
}

TEST_F(Credentials, ARefusedChangeExcusesNothing) {
  answer(ask("password", "a", "wrong", "second"), "password");
  EXPECT_TRUE(holds("S57"));
  answer(ask("sign-in", "", "first"), "password");
  EXPECT_FALSE(holds("S57"));
}

TEST_F(Credentials, ASecondFactorNeedsANewCodeEachTime) {
  answer(ask("factor", "a", "first", "", "key"), "", "b");
  EXPECT_TRUE(holds("S55"));
  answer(ask("sign-in", "", "first", "", "key"), "", "c");
  EXPECT_FALSE(holds("S55"));
  EXPECT_TRUE(holds("S54"));
  answer(ask("sign-in", "", "first"), "", "d");
  EXPECT_FALSE(holds("S54"));
}

}  // namespace
}  // namespace properties
