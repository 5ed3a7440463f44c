#include "traces/compose/suspects.h"

#include <gtest/gtest.h>

namespace suspects_test {
namespace {

constexpr const char* kRead = "SELECT seats FROM concert";
constexpr const char* kWrite = "UPDATE concert SET seats = 2";

// The connections 1 and 2 of one shop to its database.
class LostUpdate : public testing::Test {
 protected:
  LostUpdate() { story_.hosts = {{"shop", "server", ""}, {"db", "server", ""}}; }

  void call(std::uint64_t connection, const std::string& statement, const std::string& answer) {
    const std::size_t request = story_.messages.size();
    const auto now = static_cast<story::Time_us>(request);
    story_.messages.push_back({0, 1, now, now, story::Fate::arrived, 0, "request", statement,
                               statement, story::kNobody, connection});
    story_.messages.push_back({1, 0, now + 1, now + 1, story::Fate::arrived, 0, "reply", answer,
                               answer, request, connection + 100});
  }
  void read(std::uint64_t connection) { call(connection, kRead, "(3)"); }
  void write(std::uint64_t connection) { call(connection, kWrite, "UPDATE 1"); }
  void say(std::uint64_t connection, const std::string& word) { call(connection, word, word); }

  std::vector<std::string> suspects() const {
    story::Violation violation;
    violation.at_us = 1000;
    std::vector<std::string> requests;
    for (const story::Step& step : compose::steps_to_show(story_, violation, 20)) {
      if (story_.messages.at(step.index).kind == "request") {
        requests.push_back(story_.messages[step.index].detail);
      }
    }
    return requests;
  }

  story::Story story_;
};

TEST_F(LostUpdate, BothReadBeforeEitherWrites) {
  read(1);
  read(2);
  write(1);
  write(2);
  EXPECT_EQ(suspects(), (std::vector<std::string>{kRead, kRead, kWrite, kWrite}));
}

TEST_F(LostUpdate, TheSecondReadsBetweenTheWriteAndTheCommitOfTheFirst) {
  read(1);
  write(1);
  say(3, "COMMIT");
  read(2);
  say(1, "commit");
  write(2);
  say(2, "COMMIT");
  EXPECT_EQ(suspects(), (std::vector<std::string>{kRead, kWrite, kRead, kWrite}));
}

TEST_F(LostUpdate, OneTransactionAfterTheOtherIsNone) {
  for (const std::uint64_t connection : {1, 2}) {
    read(connection);
    write(connection);
    say(connection, "COMMIT");
  }
  EXPECT_TRUE(suspects().empty());
}

TEST_F(LostUpdate, AWriteOutsideATransactionDoesNotWaitForALaterCommit) {
  read(1);
  write(1);
  read(2);
  write(2);
  say(1, "BEGIN");
  say(1, "COMMIT");
  EXPECT_TRUE(suspects().empty());
}

TEST_F(LostUpdate, AWriteThatIsRefusedOrRolledBackIsNone) {
  const std::string refused = "ERROR: could not serialize access";
  for (const auto& [statement, answer] : {std::pair<std::string, std::string>("COMMIT", refused),
                                          {"COMMIT", "ROLLBACK"},
                                          {"ROLLBACK", "ROLLBACK"}}) {
    story_.messages.clear();
    read(1);
    read(2);
    write(1);
    write(2);
    call(2, statement, answer);
    EXPECT_TRUE(suspects().empty()) << statement << ", " << answer;
  }
  story_.messages.clear();
  read(1);
  read(2);
  write(1);
  call(2, kWrite, refused);
  EXPECT_TRUE(suspects().empty());
}

}  // namespace
}  // namespace suspects_test
