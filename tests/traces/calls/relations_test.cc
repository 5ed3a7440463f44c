// Lost updates and parents, among the calls of several connections.
#include <gtest/gtest.h>

#include "tests/traces/calls/conversation.h"
#include "traces/calls/conflicts.h"

namespace calls_test {
namespace {

constexpr std::uint32_t kUser = 0, kShop = 1, kDatabase = 2;

// The connections 1 and 2 go from the shop to its database, and those from 10 on from users to the
// shop.
class Shop : public testing::Test {
 protected:
  Shop() { connect(); }

  void connect() {
    network_.emplace();
    to_database(1, pg::login());
    to_database(2, pg::login());
  }
  void to_database(std::uint64_t connection, const Conversation& conversation) {
    network_->send({connection, kShop, kDatabase}, conversation);
  }
  void to_shop(std::uint64_t connection, const Turn& turn) {
    network_->send({connection, kUser, kShop}, {turn});
  }
  void run(std::uint64_t connection, const std::string& sql, const std::string& answer) {
    to_database(connection, {ask(pg::query(sql)), reply(answer)});
  }
  // `status`: 'T' within a transaction.
  void read(std::uint64_t connection, char status = 'I', const std::string& seats = "3") {
    run(connection, "SELECT seats FROM concert", pg::row({seats}) + pg::ready(status));
  }
  void write(std::uint64_t connection, char status = 'I') {
    run(connection, "UPDATE concert SET seats = 2", pg::complete("UPDATE 1") + pg::ready(status));
  }
  void commit(std::uint64_t connection) {
    run(connection, "COMMIT", pg::complete("COMMIT") + pg::ready());
  }

  // The connections of its two reads and its two writes.
  std::string lost_update() {
    const std::vector<calls::Call> all = network_->finish();
    std::string connections;
    if (const auto found = find_lost_update(all, INT64_MAX)) {
      for (const std::size_t i :
           {found->first_read, found->second_read, found->first_write, found->second_write}) {
        connections += all[i].request.operation.front() + std::to_string(all[i].connection);
      }
    }
    return connections;
  }

  // For each statement, the connection of its parent; 0 without one.
  std::vector<std::uint64_t> parents() {
    const std::vector<calls::Call> all = network_->finish();
    std::vector<std::uint64_t> connections;
    for (const calls::Call& call : all) {
      if (call.callee == kDatabase && call.request.operation != "connect") {
        connections.push_back(call.parent == calls::kNone ? 0 : all[call.parent].connection);
      }
    }
    return connections;
  }

  std::optional<Network> network_;
};

using LostUpdate = Shop;

TEST_F(LostUpdate, BothReadBeforeEitherWrites) {
  read(1);
  read(2);
  write(1);
  write(2);
  EXPECT_EQ(lost_update(), "S1S2U1U2");
}

TEST_F(LostUpdate, TheSecondReadsBetweenTheWriteAndTheCommitOfTheFirst) {
  read(1, 'T');
  write(1, 'T');
  read(2, 'T');
  commit(1);
  write(2, 'T');
  commit(2);
  EXPECT_EQ(lost_update(), "S1S2U1U2");
}

TEST_F(LostUpdate, OneTransactionAfterTheOtherIsNone) {
  for (const std::uint64_t connection : {1, 2}) {
    read(connection, 'T');
    write(connection, 'T');
    commit(connection);
  }
  EXPECT_EQ(lost_update(), "");
}

TEST_F(LostUpdate, AWriteOutsideATransactionDoesNotWaitForALaterCommit) {
  read(1);
  write(1);
  read(2);
  write(2);
  run(1, "BEGIN", pg::complete("BEGIN") + pg::ready('T'));
  commit(1);
  EXPECT_EQ(lost_update(), "");
}

TEST_F(LostUpdate, ReadsWithDifferentAnswersAreNone) {
  read(1);
  read(2, 'I', "2");
  write(1);
  write(2);
  EXPECT_EQ(lost_update(), "");
}

TEST_F(LostUpdate, AWriteThatIsRefusedOrRolledBackIsNone) {
  const std::string refused = pg::error("could not serialize access");
  for (const auto& [sql, answer] : {std::pair("COMMIT", refused),
                                    {"COMMIT", pg::complete("ROLLBACK")},
                                    {"ROLLBACK", pg::complete("ROLLBACK")}}) {
    read(1);
    read(2, 'T');
    write(1);
    write(2, 'T');
    run(2, sql, answer + pg::ready());
    EXPECT_EQ(lost_update(), "") << sql;
    connect();
  }
  read(1);
  read(2);
  write(1);
  run(2, "UPDATE concert SET seats = 2", refused + pg::ready());
  EXPECT_EQ(lost_update(), "");
}

TEST_F(LostUpdate, IsAlsoFoundInRedis) {
  for (const std::uint64_t connection : {3, 4}) {
    to_database(connection, {ask(redis({"GET", "seats"})), reply("$1\r\n3\r\n")});
  }
  for (const std::uint64_t connection : {3, 4}) {
    to_database(connection, {ask(redis({"SET", "seats", "2"})), reply("+OK\r\n")});
  }
  EXPECT_EQ(lost_update(), "G3G4S3S4");
}

TEST_F(LostUpdate, QueuedReadsOfRedisAreNotKnownToBeEqual) {
  for (const std::uint64_t connection : {3, 4}) {
    to_database(connection,
                {ask(redis({"MULTI"}) + redis({"GET", "seats"}) + redis({"EXEC"})),
                 reply("+OK\r\n+QUEUED\r\n*1\r\n:" + std::to_string(connection) + "\r\n")});
  }
  for (const std::uint64_t connection : {3, 4}) {
    to_database(connection, {ask(redis({"SET", "seats", "2"})), reply("+OK\r\n")});
  }
  EXPECT_EQ(lost_update(), "");
}

using Parents = Shop;

TEST_F(Parents, OnlyARequestThatIsNotAnsweredIsOne) {
  read(1);
  to_shop(10, ask(post("/buy", "")));
  read(1);
  to_shop(10, reply(kHttpOk));
  read(1);
  EXPECT_EQ(parents(), (std::vector<std::uint64_t>{0, 10, 0}));
}

TEST_F(Parents, ARequestThatWaitsForAnAnswerMakesNoOtherCall) {
  to_shop(10, ask(post("/buy", "")));
  to_shop(11, ask(post("/buy", "")));
  to_database(1, {ask(pg::query("SELECT 1"))});
  read(2);
  to_database(1, {reply(pg::ready())});
  write(1);
  EXPECT_EQ(parents(), (std::vector<std::uint64_t>{11, 10, 11}));
}

TEST_F(Parents, ATransactionKeepsItsParent) {
  to_shop(10, ask(post("/buy", "")));
  read(1, 'T');
  to_shop(11, ask(post("/buy", "")));
  commit(1);
  EXPECT_EQ(parents(), (std::vector<std::uint64_t>{10, 10}));
}

}  // namespace
}  // namespace calls_test
