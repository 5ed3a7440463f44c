// Parents, among the calls of several connections.
#include <gtest/gtest.h>

#include "tests/simnet/calls/conversation.h"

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
