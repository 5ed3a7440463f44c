// L11 on a paper ledger.
#include "tests/properties/stage.h"

namespace properties {
namespace {

std::string failures_with(bool may_vote, bool excused) {
  Stage stage;
  stage.open_and_hold();
  FinalReplica other{1, stage.log, 1, stage.rules_index, &stage.books, may_vote, excused};
  stage.finish(true, {}, {other});
  return stage.violates("L11") ? stage.failures() : "";
}

TEST(VotersVote, OnlyABrokenPromiseExcusesTheLossOfAVote) {
  EXPECT_EQ(failures_with(true, false), "");
  EXPECT_EQ(failures_with(false, true), "");
  EXPECT_NE(failures_with(false, false).find("node 1 lost its vote for good"), std::string::npos);
}

TEST(VotersVote, AVoteThatCameBackWasLostAllTheSame) {
  Stage stage;
  stage.open_and_hold();
  FinalReplica other{1, stage.log, 1, stage.rules_index, &stage.books};
  other.doubted_at = simnet::Time(std::chrono::seconds(3));
  stage.finish(true, {}, {other});
  EXPECT_TRUE(stage.violates("L11"));
  EXPECT_NE(stage.failures().find("node 1 started without its vote"), std::string::npos);
}

}  // namespace
}  // namespace properties
