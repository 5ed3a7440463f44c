// S21: a second bank key, and a second job of a lane, are noticed.
#include <gtest/gtest.h>

#include "tests/properties/checkers/stage.h"

namespace properties {
namespace {

TEST(OneAtATime, AnotherKeyNeedsADefiniteDecline) {
  for (const bool declined : {true, false}) {
    Stage stage;
    const auto call = [&](const std::string& key) {
      stage.emit(lottery::BankCallSent{"charge", key, "p2.0", "app-1"});
    };
    stage.open_and_hold();
    call("charge-p2.0-1");
    call("charge-p2.0-1");
    if (declined) {
      stage.emit(lottery::BankDeclined{"charge-p2.0-1", "p2.0"});
    }
    call("charge-p2.0-2");
    call("charge-p2.0-1");  // a worker that is behind
    stage.finish(false);
    EXPECT_EQ(stage.violates("S21"), !declined) << stage.failures();
  }
}

TEST(OneAtATime, AJobWaitsForTheOneBeforeItInItsLane) {
  Stage stage;
  const auto leased = [&](const std::string& job) {
    stage.apply({lottery::LeaseJobs{"w", 9, {}}}, 1,
                [&](Stage& s, std::vector<lottery::CommandReply>& replies) {
                  const lottery::JobViews jobs{
                      {{job, "receipt", "user:ann", "p", "OPEN", 1, 1, s.now_us + 100, ""}}};
                  replies[0].body = rpc::encode(jobs);
                });
  };
  leased("a");
  EXPECT_FALSE(stage.violates("S21"));
  leased("b");
  EXPECT_TRUE(stage.violates("S21"));
}

}  // namespace
}  // namespace properties
