// S38 on paper: the voters 1, 2 and 3, and the learner 4.
#include "system/replica/events.h"
#include "tests/properties/checkers/stage.h"

namespace properties {
namespace {

class MajoritiesTest : public testing::Test {
 protected:
  MajoritiesTest() {
    stage.world.voters = {1, 2, 3};
    stage.emit(replica::Opened{1, 0, 0, 1, 0, 0, 0});
  }

  void vote(std::initializer_list<std::uint64_t> nodes, std::uint64_t term = 1) {
    for (const std::uint64_t node : nodes) {
      stage.emit(replica::HardStateSaved{node, term, 1});
    }
  }
  void append(std::initializer_list<std::uint64_t> nodes, std::uint64_t index,
              const std::string& configuration = "", std::uint64_t term = 1) {
    for (const std::uint64_t node : nodes) {
      replica::LogAppended event{node, index, {term}, {index}};
      if (!configuration.empty()) {
        event.configurations.emplace(index, configuration);
      }
      stage.emit(event);
    }
  }
  void lead() {
    vote({1, 2});
    append({1}, 1);
    stage.emit(replica::Elected{1, 1, 1});
  }
  void commit(std::uint64_t index) { stage.emit(replica::CommitAdvanced{1, 1, index}); }
  std::string complaint() const {
    const std::vector<Violation>& found = stage.oracle.property("S38").violations();
    return found.empty() ? "" : found.front().what;
  }

  Stage stage;
};

TEST_F(MajoritiesTest, TheVoteOfALearnerElectsNobody) {
  vote({1, 4});
  stage.emit(replica::HardStateSaved{2, 1, 2});
  stage.emit(replica::HardStateSaved{2, 2, 0});
  stage.emit(replica::Elected{1, 1, 1});
  EXPECT_EQ(complaint(),
            "node 1 leads term 1, although only 1 of the voters 1, 2, 3 have voted for it");
}

TEST_F(MajoritiesTest, AVoteCountsThatOnlyARestartHasTold) {
  vote({1});
  stage.emit(replica::Opened{3, 1, 1, 1, 0, 0, 0});
  stage.emit(replica::Elected{1, 1, 1});
  EXPECT_EQ(complaint(), "");
  EXPECT_EQ(stage.oracle.property("S38").checks(), 1U);
}

TEST_F(MajoritiesTest, AVoteOnItsWayOutlivesTheDiskOfItsVoter) {
  vote({1, 2});
  stage.emit(replica::HardStateSaved{2, 1, 2});
  stage.emit(replica::Elected{1, 1, 1});
  EXPECT_EQ(complaint(), "");
}

TEST_F(MajoritiesTest, TheCopyOfALearnerCommitsNothing) {
  lead();
  append({3}, 1);
  commit(1);
  EXPECT_EQ(complaint(), "");
  append({1, 4}, 2);
  commit(2);
  EXPECT_EQ(complaint(), "node 1 commits entry 2, although only 1 of the voters 1, 2, 3 have it");
}

TEST_F(MajoritiesTest, NewVotersCountAsSoonAsTheirEntryIsInTheLog) {
  lead();
  append({2}, 1);
  append({1, 2}, 2, "v1,2,3,4;l");
  commit(1);
  EXPECT_EQ(complaint(), "");
  commit(2);
  EXPECT_EQ(complaint(),
            "node 1 commits entry 2, although only 2 of the voters 1, 2, 3, 4 have it");
}

TEST_F(MajoritiesTest, AChangeThatWasReplacedIsForgotten) {
  lead();
  append({1}, 2, "v1,2,3,4;l");
  vote({1, 2}, 3);
  append({1}, 2, "", 2);
  stage.emit(replica::Elected{1, 3, 2});
  EXPECT_EQ(complaint(), "");
}

TEST_F(MajoritiesTest, AChangeThatIsInTheSnapshotOutlivesARestart) {
  lead();
  append({2, 3}, 1);
  append({1, 2, 3}, 2, "v1,2,3,4;l");
  commit(2);
  stage.emit(replica::Opened{1, 1, 1, 3, 2, 2, 0});
  vote({1, 2}, 2);
  stage.emit(replica::Elected{1, 2, 3});
  EXPECT_EQ(complaint(),
            "node 1 leads term 2, although only 2 of the voters 1, 2, 3, 4 have voted for it");
}

TEST_F(MajoritiesTest, VotersChangeOneAtATime) {
  lead();
  append({1}, 2, "v1,2,4;l");
  EXPECT_EQ(complaint(), "entry 2 of node 1 changes the voters from 1, 2, 3 to 1, 2, 4 at once");
}

}  // namespace
}  // namespace properties
