// L11 on a paper ledger.
#include "system/replica/events.h"
#include "tests/properties/checkers/stage.h"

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

TEST(VotersVote, AVoteThatCameBackWasLostAllTheSameUnlessTheDiskWasDamaged) {
  for (const std::int64_t damaged : {1, 2}) {
    Stage stage;
    stage.world.damaged = {damaged};
    stage.open_and_hold();
    stage.emit(replica::HardStateSaved{1, 1, 1});
    stage.emit(replica::Opened{1, 1, 1, 1, 0, 0, 2});
    stage.emit(replica::LogTrusted{1});
    stage.finish(true, {}, {{1, stage.log, 1, stage.rules_index, &stage.books}});
    EXPECT_EQ(stage.failures().find("L11: node 1 started without its vote") != std::string::npos,
              damaged != 1);
  }
}

}  // namespace
}  // namespace properties
