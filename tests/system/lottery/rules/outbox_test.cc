// What the ledger has to tell, and who has passed it on.
#include <gtest/gtest.h>

#include "system/lottery/rules/outbox.h"
#include "tests/system/lottery/rules/ledger_driver.h"

namespace {

using namespace lottery_test;

class OutboxTest : public ::testing::Test {
 protected:
  OutboxTest() { ledger.open(); }
  std::string charging(const std::string& key) {
    const std::string p = ledger.held(key);
    ledger.pay(p, "pay " + key);
    return p;
  }
  std::string told(std::int64_t after = 0) {
    std::string text;
    for (const OutboxRow& row : ledger.state.outbox(after, 100).rows) {
      text += std::to_string(row.sequence) + " " + row.topic + " " + row.kind + "\n";
    }
    return text;
  }
  Reply ack(const std::string& consumer, std::int64_t sequence) {
    return ledger.run(AckOutbox{consumer, sequence});
  }
  LedgerDriver ledger;
};

TEST_F(OutboxTest, TellsOfEveryEndThatConcernsOthers) {
  const std::string sold = charging("a");
  EXPECT_EQ(told(), "");
  ledger.charge(sold, 1, "captured");
  ledger.charge(sold, 1, "captured");  // asked again
  const std::string failed = charging("b");
  for (const std::int64_t attempt : {1, 2, 3}) {
    ledger.charge(failed, attempt, "declined");
    ledger.pay(failed, "again" + std::to_string(attempt));
  }
  const std::string left = charging("c");
  ledger.cancel(left, "leave");
  ledger.charge(left, 1, "captured");
  ledger.run(RecordRefund{left, "refund-" + left});
  ledger.now_us = kCloses_us;
  ledger.run(CloseDraws{});
  EXPECT_EQ(told(),
            "1 user:ann confirmed\n2 user:ann failed\n3 user:ann refunded\n4 draw:d closed\n");
  const OutboxRows rows = ledger.state.outbox(0, 100);
  EXPECT_EQ(rows.rows.at(0).payload, rpc::encode(ledger.view(sold)));
  EXPECT_EQ(rows.rows.at(3).payload, rpc::encode(ledger.state.draw("d").value()));
}

TEST_F(OutboxTest, SettlementTellsWhatAnAnswerWouldHaveTold) {
  const std::string p = charging("a");
  ledger.run(RecordSettlement{1, "charge", "charge-" + p + "-1", p, 202});
  ledger.run(RecordSettlement{1, "charge", "charge-" + p + "-1", p, 202});
  EXPECT_EQ(told(), "1 user:ann confirmed\n");
}

TEST_F(OutboxTest, DrawsThatCloseTogetherGoByTimeThenId) {
  ledger.run(OpenDraw{"b", "s", 1, 1, kCloses_us, 9});
  ledger.run(OpenDraw{"e", "s", 1, 1, kCloses_us - 1, 9});
  ledger.now_us = kCloses_us;
  ledger.run(CloseDraws{});
  EXPECT_EQ(told(), "1 draw:e closed\n2 draw:b closed\n3 draw:d closed\n");
}

TEST_F(OutboxTest, EachTopicIsCountedAndReadByItself) {
  const std::string one = charging("a");
  const std::string two = charging("b");
  ledger.charge(one, 1, "captured");
  ledger.run(OpenDraw{"e", "s", 1, 1, kCloses_us, 9});
  ledger.run(CloseDraw{"e"});
  ledger.charge(two, 1, "captured");
  const OutboxRows rows = ledger.state.topic("user:ann", 0);
  ASSERT_EQ(rows.rows.size(), 2U);
  EXPECT_EQ(rows.last, 2);
  EXPECT_EQ(rows.rows[0].sequence, 1);
  EXPECT_EQ(rows.rows[1].sequence, 3);
  EXPECT_EQ(rows.rows[1].place, 2);
  EXPECT_EQ(ledger.state.topic("user:ann", 1).rows.size(), 1U);
  EXPECT_EQ(ledger.state.topic("user:ann", 2).rows.size(), 0U);
  EXPECT_EQ(ledger.state.topic("user:bob", 0).last, 0);
  EXPECT_EQ(ledger.state.outbox(-1, 100).last, 3);
  EXPECT_TRUE(ledger.state.outbox(-1, 100).rows.empty());
}

// Whoever is too far behind gets the latest rows, and sees that the place before them is missing.
TEST_F(OutboxTest, ATopicIsReadInPages) {
  store::Archive archive(ledger.database);
  Outbox outbox(ledger.database, archive);
  for (std::int64_t i = 0; i <= kOutboxReach; ++i) {
    outbox.append("t", "k", "");
  }
  const auto first_after = [&](std::int64_t place) {
    const OutboxRows rows = outbox.of_topic("t", place);
    EXPECT_EQ(rows.rows.size(), static_cast<std::size_t>(kTopicRowsMax)) << place;
    EXPECT_EQ(rows.last, kOutboxReach + 1);
    return rows.rows.front().place;
  };
  EXPECT_EQ(first_after(1), 2);
  EXPECT_EQ(first_after(500), 501);
  EXPECT_EQ(first_after(0), kOutboxReach + 2 - kTopicRowsMax);
  EXPECT_EQ(first_after(-7), kOutboxReach + 2 - kTopicRowsMax);  // anybody can ask for it
  EXPECT_EQ(outbox.of_topic("t", INT64_MIN).rows.size(), 100U);
  EXPECT_TRUE(outbox.of_topic("t", INT64_MAX).rows.empty());
}

TEST_F(OutboxTest, IsReadInPages) {
  for (const char* key : {"a", "b", "c"}) {
    ledger.charge(charging(key), 1, "captured");
  }
  EXPECT_EQ(ledger.state.outbox(0, 2).rows.size(), 2U);
  EXPECT_EQ(ledger.state.outbox(0, 0).rows.size(), 1U);  // clamped
  EXPECT_EQ(told(2), "3 user:ann confirmed\n");
  EXPECT_EQ(told(3), "");
}

TEST_F(OutboxTest, AnAcknowledgementOnlyGrows) {
  for (const char* key : {"a", "b"}) {
    ledger.charge(charging(key), 1, "captured");
  }
  EXPECT_EQ(ledger.number("SELECT total(sequence) FROM outbox_consumers WHERE consumer = 'push'"),
            0);
  EXPECT_EQ(ack("push", 2).body, R"({"acknowledged":2})");
  EXPECT_EQ(ack("push", 1).body, R"({"acknowledged":2})");
  EXPECT_EQ(ack("mail", 1).body, R"({"acknowledged":1})");
  EXPECT_EQ(ledger.number("SELECT total(sequence) FROM outbox_consumers WHERE consumer = 'push'"),
            2);
  EXPECT_EQ(error_of(ack("push", 3)), "bad_request");
  EXPECT_EQ(error_of(ack("push", -1)), "bad_request");
  EXPECT_EQ(error_of(ack("", 1)), "bad_request");
  EXPECT_EQ(ack("new", 0).status, 200);
}

}  // namespace
