// What the bank is asked for, what its settlement file tells, and how calls end that it can no
// longer execute.
#include <gtest/gtest.h>

#include "tests/system/lottery/rules/ledger_fixture.h"

namespace lottery_test {
namespace {

// ---- The bank lane ----------------------------------------------------------

TEST_F(LedgerTest, ALeaseComesBackWithTheSameKeyAfterADoublingPause) {
  const std::string p = charging();
  std::int64_t due_us = ledger.now_us;
  for (const std::int64_t pause_us : {6, 12, 12, 12}) {
    EXPECT_TRUE(ledger.state.bank_calls_due(due_us));
    ledger.now_us = due_us;
    const BankCalls calls = ledger.lease();
    ASSERT_EQ(calls.calls.size(), 1U);
    EXPECT_EQ(calls.calls[0].key, "charge-" + p + "-1");
    EXPECT_EQ(calls.calls[0].card, "4242");
    due_us += pause_us * 1'000'000;
    EXPECT_FALSE(ledger.state.bank_calls_due(due_us - 1));
  }
}

TEST_F(LedgerTest, LeasesGoByDueTimeThenByAgeInNumbers) {
  std::vector<Command> holds;
  std::vector<Command> pays;
  for (int i = 0; i < 12; ++i) {
    holds.push_back(Hold{"ann", "h" + std::to_string(i), "d", "s", 1, 0});
    pays.push_back(Pay{"ann", "p" + std::to_string(i), "p2." + std::to_string(11 - i), "1"});
  }
  ledger.apply(holds);
  ledger.apply(pays);
  BankCalls calls = ledger.lease(11);
  ASSERT_EQ(calls.calls.size(), 11U);
  EXPECT_EQ(calls.calls[2].purchase, "p2.2");
  EXPECT_EQ(calls.calls[10].purchase, "p2.10");
  calls = ledger.lease(0);  // clamped to 1
  ASSERT_EQ(calls.calls.size(), 1U);
  EXPECT_EQ(calls.calls[0].purchase, "p2.11");
  EXPECT_TRUE(ledger.lease().calls.empty());
}

// ---- Settlement -------------------------------------------------------------

TEST_F(LedgerTest, SettlementClearsACapture) {
  const std::string p = charging();
  const std::string key = "charge-" + p + "-1";
  ledger.charge(p, 1, "captured");
  EXPECT_EQ(ledger.run(RecordSettlement{1, "charge", key, p, 202}).body, R"({"settled":1})");
  EXPECT_EQ(ledger.balance("CLEARING[" + key + "]"), 0);
  EXPECT_EQ(ledger.balance("SETTLED"), -202);
  const std::string before = ledger.dump();
  EXPECT_EQ(ledger.run(RecordSettlement{1, "charge", key, p, 202}).status, 200);
  EXPECT_EQ(ledger.balance("SETTLED"), -202);
  EXPECT_EQ(ledger.state.settled_sequence(), 1);
}

TEST_F(LedgerTest, SettlementMayBeTheFirstToTellOfACapture) {
  const std::string p = charging();
  EXPECT_EQ(ledger.run(RecordSettlement{7, "charge", "charge-" + p + "-1", p, 202}).status, 200);
  EXPECT_EQ(state(p), "CONFIRMED");
  EXPECT_EQ(ledger.pay(p, "pay").status, 200);
  EXPECT_EQ(ledger.state.settled_sequence(), 7);
}

TEST_F(LedgerTest, SettlementMayBeTheFirstToTellOfACaptureAndRefundGivenUp) {
  const std::string p = charging();
  ledger.cancel(p, "c");
  EXPECT_EQ(ledger.run(RecordSettlement{1, "charge", "charge-" + p + "-1", p, 202}).status, 200);
  EXPECT_EQ(state(p), "REFUNDING");
  EXPECT_EQ(ledger.run(RecordSettlement{2, "refund", "refund-" + p, p, 202}).status, 200);
  EXPECT_EQ(state(p), "REFUNDED");
  EXPECT_EQ(ledger.balance("CLEARING[refund-" + p + "]"), 0);
  EXPECT_EQ(ledger.balance("SETTLED"), 0);
}

TEST_F(LedgerTest, RowsThatFitNothingAreReportedAndPassed) {
  const std::string p = charging();
  const std::string key = "charge-" + p + "-1";
  std::int64_t sequence = 0;
  for (const RecordSettlement& row :
       {RecordSettlement{0, "charge", key, p, 201}, RecordSettlement{0, "charge", "x", p, 202},
        RecordSettlement{0, "charge", key, "p9.9", 202}, RecordSettlement{0, "refund", key, p, 202},
        RecordSettlement{0, "fee", key, p, 202}}) {
    RecordSettlement numbered = row;
    numbered.sequence = ++sequence;
    EXPECT_EQ(error_of(ledger.run(numbered)), "unmatched");
    EXPECT_EQ(ledger.state.settled_sequence(), sequence);
  }
  EXPECT_EQ(state(p), "CHARGING");
  ledger.charge(p, 1, "captured");
  EXPECT_EQ(error_of(ledger.run(RecordSettlement{6, "charge", key, p, 201})), "unmatched");
  EXPECT_EQ(ledger.run(RecordSettlement{3, "charge", key, p, 202}).status, 200);
  EXPECT_EQ(ledger.state.settled_sequence(), 6);
}

// ---- Calls that have an end -------------------------------------------------

constexpr std::int64_t kRepeat_us = 30'000'000;

class BankCallsTest : public ::testing::Test {
 protected:
  BankCallsTest() { ledger.open(); }

  std::string charging(const std::string& key) {
    const std::string purchase = ledger.held(key, 1);
    ledger.pay(purchase, "pay-" + key);
    return purchase;
  }
  std::vector<BankCall> lease() {
    return rpc::decode<BankCalls>(ledger.run(LeaseBankCalls{"w", 100, kRepeat_us}).body).calls;
  }
  std::vector<std::string> end_calls() {
    const Reply reply = ledger.run(EndBankCalls{ledger.state.settled_sequence(), ledger.now_us});
    return rpc::decode<EndedCalls>(reply.body).keys;
  }

  LedgerDriver ledger;
};

TEST_F(BankCallsTest, TheAgreedTimeCountsFromTheLaterOfLogTimeAndTheBanksClock) {
  for (const std::int64_t ahead_us : {-2 * kRepeat_us, 2 * kRepeat_us}) {
    charging("h" + std::to_string(ahead_us));
    ledger.now_us += 1'000'000;
    const std::int64_t now_us = ledger.now_us;
    const Reply reply = ledger.run(LeaseBankCalls{"w", 100, kRepeat_us, now_us + ahead_us});
    const std::vector<BankCall> calls = rpc::decode<BankCalls>(reply.body).calls;
    ASSERT_EQ(calls.size(), 1U);
    EXPECT_EQ(calls[0].not_after_us, now_us + std::max<std::int64_t>(ahead_us, 0) + kRepeat_us);
  }
}

// A buyer waits for as long, after the worker that had the call has crashed.
TEST_F(BankCallsTest, ACallComesBackWithinTwelveSecondsHoweverOftenItWasSent) {
  charging("h");
  for (int send = 1; send <= 6; ++send) {
    const Reply reply = ledger.run(LeaseBankCalls{"w", 100, 0});
    EXPECT_EQ(rpc::decode<BankCalls>(reply.body).calls.size(), 1U) << send;
    ledger.now_us += 12'000'000;
  }
}

TEST_F(BankCallsTest, ACallIsRepeatedForTheAgreedTimeOnly) {
  charging("h");
  const std::int64_t first_us = ledger.now_us;
  std::size_t sends = 0;
  for (; ledger.now_us < first_us + 10 * kRepeat_us; ledger.now_us += 1'000'000) {
    for (const BankCall& call : lease()) {
      EXPECT_LT(ledger.now_us, first_us + kRepeat_us + 1);
      EXPECT_EQ(call.not_after_us, first_us + kRepeat_us);
      ++sends;
    }
  }
  EXPECT_EQ(sends, 3U);  // after 0, 6 and 18 s
  EXPECT_FALSE(ledger.state.bank_calls_due(ledger.now_us));
  EXPECT_EQ(ledger.state.first_not_after_us(), first_us + kRepeat_us);
}

TEST_F(BankCallsTest, WhatWasNeverExecutedCountsAsDeclined) {
  const std::string purchase = charging("h");
  const std::string given_up = charging("g");
  lease();
  ledger.cancel(given_up, "c");
  EXPECT_TRUE(end_calls().empty()) << "the bank may still execute them";
  ledger.now_us += kRepeat_us;
  EXPECT_EQ(end_calls(),
            (std::vector<std::string>{"charge-" + purchase + "-1", "charge-" + given_up + "-1"}));
  EXPECT_EQ(ledger.view(purchase).state, "HELD");
  EXPECT_EQ(ledger.view(given_up).state, "CANCELLED");
  EXPECT_EQ(error_of(ledger.pay(purchase, "pay-h")), "declined");
  EXPECT_EQ(ledger.pay(purchase, "again").status, 202);
  EXPECT_EQ(lease().size(), 1U);
  EXPECT_TRUE(end_calls().empty()) << "a new attempt has its own time";
}

TEST_F(BankCallsTest, ARefundStartsAnewUnderAnotherKey) {
  const std::string purchase = charging("h");
  ledger.cancel(purchase, "c");
  ledger.charge(purchase, 1, "captured");
  EXPECT_EQ(lease().at(0).key, "refund-" + purchase);
  ledger.now_us += kRepeat_us;
  EXPECT_EQ(end_calls(), std::vector<std::string>{"refund-" + purchase});
  const BankCall again = lease().at(0);
  EXPECT_EQ(again.key,
            "refund-" + purchase + "-" + std::to_string(ledger.state.applied_index() - 1));
  EXPECT_EQ(again.send, 1);
  EXPECT_EQ(ledger.run(RecordRefund{purchase, again.key}).status, 200);
  EXPECT_EQ(ledger.view(purchase).state, "REFUNDED");
}

TEST_F(BankCallsTest, NothingEndsBeforeTheWholeFileWasTaken) {
  const std::string purchase = charging("h");
  lease();
  ledger.now_us += kRepeat_us;
  EXPECT_EQ(error_of(ledger.run(EndBankCalls{1, ledger.now_us})), "unsettled");
  EXPECT_EQ(ledger.view(purchase).state, "CHARGING");
}

TEST_F(BankCallsTest, AChargeTooManyGoesToTheBalanceOnce) {
  const std::string purchase = charging("h");
  const std::string key = "charge-" + purchase + "-1";
  for (const std::int64_t sequence : {1, 1, 2, 2, 1}) {
    EXPECT_EQ(ledger.run(RecordSettlement{sequence, "charge", key, purchase, 101}).status, 200);
  }
  EXPECT_EQ(ledger.view(purchase).state, "CONFIRMED");
  EXPECT_EQ(ledger.balance("WALLET[ann]"), 101);
  EXPECT_EQ(ledger.balance("SETTLED"), -202);
  // One under a key that was given up.
  const std::string late = charging("late");
  ledger.charge(late, 1, "declined");
  EXPECT_EQ(ledger.run(RecordSettlement{3, "charge", "charge-" + late + "-1", late, 101}).status,
            200);
  EXPECT_EQ(ledger.balance("WALLET[ann]"), 202);
  // The bank may not pay back twice, nor take another amount.
  EXPECT_EQ(error_of(ledger.run(RecordSettlement{4, "charge", key, purchase, 102})), "unmatched");
  EXPECT_EQ(error_of(ledger.run(RecordSettlement{5, "refund", key, purchase, 101})), "unmatched");
}

}  // namespace
}  // namespace lottery_test
