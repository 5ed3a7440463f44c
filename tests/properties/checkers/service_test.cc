// L12 on a paper ledger.
#include "tests/properties/checkers/stage.h"

namespace properties {
namespace {

class ServiceTest : public ::testing::Test {
 protected:
  ServiceTest() {
    stage.faultless = true;
    stage.open_and_hold();
    stage.emit(lottery::ClientLooked{"ann", 1, "/v1/draws/d", "session", 0});
    stage.emit(lottery::ClientSaw{"ann", 1, 404, "", 1});
  }
  bool holds() {
    stage.finish();
    return !stage.violates("L12");
  }
  Stage stage;
};

TEST_F(ServiceTest, EverythingAnswered) {
  stage.emit(lottery::UserRepeated{"ann", "h1", "double_press"});
  EXPECT_TRUE(holds()) << stage.failures();
  EXPECT_EQ(stage.oracle.property("L12").checks(), 3u);
}

TEST_F(ServiceTest, ARequestThatHadToBeRepeated) {
  stage.emit(lottery::UserRepeated{"ann", "h1", "retry"});
  EXPECT_FALSE(holds());
}

TEST_F(ServiceTest, ARequestThatHadToBeRepeatedBecauseOfAFault) {
  stage.faultless = false;
  stage.emit(lottery::UserRepeated{"ann", "h1", "retry"});
  EXPECT_TRUE(holds());
  EXPECT_EQ(stage.oracle.property("L12").checks(), 0u);
}

TEST_F(ServiceTest, AReadWithoutAnAnswer) {
  stage.emit(lottery::ClientLooked{"ann", 2, "/v1/draws/d", "session", 0});
  EXPECT_FALSE(holds());
}

TEST_F(ServiceTest, AHoldThatNobodyEnds) {
  stage.apply({lottery::CloseDraws{}}, 60'000'000);  // it has just run out
  EXPECT_FALSE(stage.violates("L12"));
  stage.apply({lottery::CloseDraws{}}, 10'000'000);
  EXPECT_FALSE(holds());
}

}  // namespace
}  // namespace properties
