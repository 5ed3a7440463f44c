#include "traces/explain/lost_update.h"

#include <gtest/gtest.h>

#include <list>

#include "tests/traces/story/recorded_calls.h"

namespace lost_update_test {
namespace {

using namespace calls_test;

// Each connection goes from the shop to its database, and is that of one job.
class LostUpdates : public testing::Test {
 protected:
  LostUpdates() { connect(); }

  void connect() {
    RecordedCalls& run = recorded_.emplace_back();
    run.add_host({"shop", "server", ""});
    run.add_host({"db", "server", ""});
    to_database(1, pg::login());
    to_database(2, pg::login());
  }
  void to_database(std::uint64_t connection, const Conversation& conversation) {
    recorded_.back().send({connection, 0, 1}, conversation);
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

  // The connections of the two reads of each, numbered in the order of their first calls.
  std::string lost_update() {
    const story::Story story = recorded_.back().finish({});
    const run_diff::Calls calls = story::call_rows(story);
    std::map<std::uint64_t, std::size_t> numbers;
    for (const story::CallRow& call : calls) {
      numbers.try_emplace(call.connection, numbers.size() + 1);
    }
    std::string found;
    for (const auto& [first, second] : lost_updates(run_diff::Run(story, calls))) {
      found += std::to_string(numbers[calls[first].connection]) + " " +
               std::to_string(numbers[calls[second].connection]);
    }
    return found;
  }

 private:
  std::list<RecordedCalls> recorded_;
};

TEST_F(LostUpdates, BothReadBeforeEitherWrites) {
  read(1);
  read(2);
  write(1);
  write(2);
  EXPECT_EQ(lost_update(), "1 2");
}

TEST_F(LostUpdates, TheSecondReadsBetweenTheWriteAndTheCommitOfTheFirst) {
  read(1, 'T');
  write(1, 'T');
  read(2, 'T');
  commit(1);
  write(2, 'T');
  commit(2);
  EXPECT_EQ(lost_update(), "1 2");
}

TEST_F(LostUpdates, OneTransactionAfterTheOtherIsNone) {
  for (const std::uint64_t connection : {1, 2}) {
    read(connection, 'T');
    write(connection, 'T');
    commit(connection);
  }
  EXPECT_EQ(lost_update(), "");
}

TEST_F(LostUpdates, AWriteOutsideATransactionDoesNotWaitForALaterCommit) {
  read(1);
  write(1);
  read(2);
  write(2);
  run(1, "BEGIN", pg::complete("BEGIN") + pg::ready('T'));
  commit(1);
  EXPECT_EQ(lost_update(), "");
}

TEST_F(LostUpdates, ReadsWithDifferentAnswersAreNone) {
  read(1);
  read(2, 'I', "2");
  write(1);
  write(2);
  EXPECT_EQ(lost_update(), "");
}

TEST_F(LostUpdates, AWriteThatIsRefusedOrRolledBackIsNone) {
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

TEST_F(LostUpdates, IsAlsoFoundInRedis) {
  for (const std::uint64_t connection : {3, 4}) {
    to_database(connection, {ask(redis({"GET", "seats"})), reply("$1\r\n3\r\n")});
  }
  for (const std::uint64_t connection : {3, 4}) {
    to_database(connection, {ask(redis({"SET", "seats", "2"})), reply("+OK\r\n")});
  }
  EXPECT_EQ(lost_update(), "3 4");
}

TEST_F(LostUpdates, QueuedReadsOfRedisAreNotKnownToBeEqual) {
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

}  // namespace
}  // namespace lost_update_test
