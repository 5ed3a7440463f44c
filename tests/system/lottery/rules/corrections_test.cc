// Restores, strays and corrections of balances: docs/lottery/ledger-corrections.md, case by case.
#include <gtest/gtest.h>

#include "tests/system/lottery/rules/ledger_driver.h"

namespace lottery_test {
namespace {

class CorrectionsTest : public testing::Test {
 protected:
  CorrectionsTest() { ledger_.open(); }

  std::int64_t correct(const char* id, std::int64_t amount) {
    return rpc::decode_known<BalanceView>(
               ledger_.run(CorrectBalance{"ann", id, amount, "sue", "why"}).body)
        .balance;
  }
  Reply withdraw(const char* key, std::int64_t amount) {
    return ledger_.run(Withdraw{"ann", key, amount, "acct_1"});
  }
  Reply confirm() { return ledger_.run(ConfirmRestore{"sue", "read the report"}); }

  LedgerDriver ledger_;
};

TEST_F(CorrectionsTest, EachIsBookedOnce) {
  EXPECT_EQ(correct("case-1", 500), 500);
  EXPECT_EQ(correct("case-1", 500), 500);
  EXPECT_EQ(correct("case-2", -200), 300);
  EXPECT_EQ(error_of(ledger_.run(CorrectBalance{"ann", "case-1", 5, "sue", "why"})), "conflict");
  EXPECT_EQ(correct("case-2", -200), 300);
  EXPECT_EQ(error_of(ledger_.run(CorrectBalance{"ann", "case-1", -500, "sue", "undo"})),
            "conflict");
  EXPECT_EQ(error_of(ledger_.run(CorrectBalance{"ann", "case-3", 100, "sue", ""})), "bad_request");
}

TEST_F(CorrectionsTest, ADebtIsPaidFromWhatComesLater) {
  EXPECT_EQ(correct("case-1", -300), -300);
  EXPECT_EQ(correct("case-2", 500), 200);
  EXPECT_EQ(withdraw("too much", 201).status, 402);
  EXPECT_EQ(withdraw("all", 200).status, 202);
}

TEST_F(CorrectionsTest, RestoredBooksNeitherSellNorPayUntilTheyAreConfirmed) {
  correct("case-1", 500);
  const std::string purchase = ledger_.held("before");
  ledger_.run(MarkRestored{});
  EXPECT_EQ(error_of(ledger_.hold("after")), "restored");
  EXPECT_EQ(error_of(ledger_.pay(purchase, "pay")), "restored");
  EXPECT_EQ(error_of(withdraw("early", 500)), "restored");
  EXPECT_EQ(confirm().status, 200);
  EXPECT_EQ(ledger_.pay(purchase, "pay again").status, 202);
  EXPECT_EQ(withdraw("later", 500).status, 202);
}

TEST_F(CorrectionsTest, ALostPayoutIsTakenFromABalanceBeforeTheConfirmation) {
  correct("case-1", 500);
  const RecordStray lost{"w9.0", "payout", "payout-w9.0", "", 500};
  const SettleStray settling{"w9.0", "ann", "sue", "the bank says so"};
  ledger_.apply({lost, MarkRestored{}});
  EXPECT_EQ(error_of(confirm()), "unsettled");
  ledger_.apply({settling, lost, settling});
  EXPECT_EQ(confirm().status, 200);
  EXPECT_EQ(correct("case-2", 1), 1);
}

TEST_F(CorrectionsTest, ABreakEndsThePaymentsUnderWay) {
  const std::string purchase = ledger_.held("hold");
  ledger_.pay(purchase, "pay");
  ledger_.run(EndPayments{"ann"});
  EXPECT_EQ(ledger_.view(purchase).state, "CHARGING");
  ledger_.apply({TakeBreak{"ann", "break", 1}, EndPayments{"ann"}});
  ledger_.charge(purchase, 1, "captured");
  EXPECT_EQ(ledger_.view(purchase).state, "REFUNDING");
}

}  // namespace
}  // namespace lottery_test
