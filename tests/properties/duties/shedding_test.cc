// S43 on paper: an edge whose limit is 40, and a worker.
#include "tests/properties/duties/duty_test.h"

namespace properties {
namespace {

class SheddingTest : public DutyTest {
 protected:
  void passes_on(int count, const std::string& method, const std::string& target) {
    for (int i = 0; i < count; ++i) {
      stage.emit(lottery::RequestPassedOn{"edge", ++requests, method, target, 0});
    }
  }
  void bank_calls_end(int count, std::int64_t answered) {
    for (int i = 0; i < count; ++i) {
      stage.emit(lottery::BankCallOver{"app", answered, 10});
    }
  }

  std::int64_t requests = 0;
};

TEST_F(SheddingTest, ReadsGetThreeQuartersOfTheLimitAndPaymentsHaveNone) {
  passes_on(30, "GET", "/v1/balance");
  passes_on(10, "POST", "/v1/holds");
  passes_on(10, "POST", "/v1/purchases/p1.0/pay");
  stage.emit(traffic::RequestRefused{"edge", "look", 40, 40});
  EXPECT_EQ(stage.complaint("S43"), "");
  passes_on(1, "GET", "/v1/balance");
  EXPECT_EQ(stage.complaint("S43"),
            "edge passes on GET /v1/balance with 40 requests under way, and its limit is 40");
}

TEST_F(SheddingTest, TheEdgesOwnCountIsNotBelieved) {
  passes_on(3, "GET", "/v1/balance");
  stage.emit(traffic::RequestRefused{"edge", "look", 30, 40});
  EXPECT_EQ(stage.complaint("S43"),
            "edge refuses a request because 30 are under way, and there are 3");
}

TEST_F(SheddingTest, NobodyWhoPaysIsSentAway) {
  passes_on(40, "POST", "/v1/holds");
  stage.emit(traffic::RequestRefused{"edge", "reserve", 40, 40});
  stage.emit(lottery::UserSentAway{"ann", "POST", "/v1/holds"});
  EXPECT_EQ(stage.complaint("S43"), "");
  stage.emit(lottery::UserSentAway{"ann", "POST", "/v1/purchases/p1.0/pay"});
  EXPECT_EQ(stage.complaint("S43"), "ann is sent away with a request to /v1/purchases/p1.0/pay");
}

TEST_F(SheddingTest, ASlowReadLowersTheLimit) {
  passes_on(25, "GET", "/v1/balance");
  pass(2);
  stage.emit(lottery::RequestOver{"edge", 1, 36});
  EXPECT_EQ(stage.complaint("S43"), "");
  stage.emit(lottery::RequestOver{"edge", 2, 36});
  EXPECT_EQ(stage.complaint("S43"), "the limit of edge goes from 36 to 36 after a read of 2000 ms");
}

TEST_F(SheddingTest, ABankThatAlwaysFailsIsLeftAlone) {
  bank_calls_end(5, 0);
  EXPECT_EQ(stage.complaint("S43"), "");
  bank_calls_end(1, 0);
  EXPECT_EQ(stage.complaint("S43"),
            "app goes on calling the bank, although its last 5 calls have failed");
}

TEST_F(SheddingTest, ABreakerMayStayClosedWhileItRemembersAnswers) {
  bank_calls_end(6, 1);
  pass(8);
  bank_calls_end(5, 0);
  pass(3);
  bank_calls_end(1, 0);
  stage.emit(traffic::BreakerOpened{"app", "bank", 5000});
  EXPECT_EQ(stage.complaint("S43"), "");
}

TEST_F(SheddingTest, ABankThatAnswersIsNot) {
  bank_calls_end(6, 1);
  stage.emit(traffic::BreakerOpened{"app", "bank", 5000});
  EXPECT_EQ(stage.complaint("S43"),
            "app stops calling the bank, which has answered 6 of its last 6 calls");
}

}  // namespace
}  // namespace properties
