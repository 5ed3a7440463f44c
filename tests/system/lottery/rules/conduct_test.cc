// Limits, breaks and what staff decide: docs/lottery/ledger-conduct.md, case by case.
#include <gtest/gtest.h>

#include "tests/system/lottery/rules/ledger_driver.h"

namespace lottery_test {
namespace {

// Each purchase costs 202.
class ConductTest : public testing::Test {
 protected:
  static constexpr std::int64_t kDay_us = 1'000'000;

  ConductTest() {
    ledger_.open();
    ledger_.run(SetRule{"day_s", 1, "sue", "a test"});
    ledger_.now_us += kDay_us - ledger_.now_us % kDay_us;
  }

  std::string key() { return "key-" + std::to_string(++keys_); }
  Reply limit(const char* kind, std::int64_t days, std::int64_t amount) {
    return ledger_.run(SetLimit{"ann", key(), kind, days, amount});
  }
  // The word of the refusal; empty: the bank is asked.
  std::string pay(const std::string& purchase) {
    const Reply reply = ledger_.pay(purchase, key());
    return reply.status == 202 ? "" : error_of(reply);
  }

  LedgerDriver ledger_;
  int keys_ = 0;
};

TEST_F(ConductTest, ACutHoldsForWhatIsReservedAndARiseAfterADay) {
  const std::string purchase = ledger_.held(key());
  limit("deposits", 1, 201);
  EXPECT_EQ(pay(purchase), "over_limit");
  limit("deposits", 1, 202);
  EXPECT_EQ(pay(purchase), "over_limit");
  ledger_.now_us += kDay_us;
  EXPECT_EQ(pay(purchase), "");
}

TEST_F(ConductTest, ACutCancelsARise) {
  for (const std::int64_t amount : {100, 1000, 100}) {
    limit("losses", 30, amount);
  }
  ledger_.now_us += kDay_us;
  EXPECT_EQ(pay(ledger_.held(key())), "over_limit");
}

TEST_F(ConductTest, APaymentCountsWhileItIsUnderWayAndNotWhenItIsDeclined) {
  limit("losses", 7, 403);
  const std::string first = ledger_.held(key());
  const std::string second = ledger_.held(key());
  EXPECT_EQ(pay(first), "");
  EXPECT_EQ(pay(second), "over_limit");
  ledger_.charge(first, 1, "declined");
  EXPECT_EQ(pay(second), "");
  ledger_.charge(second, 1, "captured");
  ledger_.now_us += 6 * kDay_us;
  EXPECT_EQ(pay(ledger_.held(key())), "over_limit");
  ledger_.now_us += kDay_us;
  EXPECT_EQ(pay(ledger_.held(key())), "");
}

TEST_F(ConductTest, ABreakIsNotShortened) {
  const std::string purchase = ledger_.held(key());
  ledger_.run(TakeBreak{"ann", key(), 3});
  ledger_.run(TakeBreak{"ann", key(), 1});
  ledger_.now_us += 2 * kDay_us;
  EXPECT_EQ(pay(purchase), "on_a_break");
  ledger_.now_us += kDay_us;
  EXPECT_EQ(pay(purchase), "");
}

TEST_F(ConductTest, StaffCanUndoWhatTheyDecide) {
  const std::string purchase = ledger_.held(key());
  ledger_.run(SetRule{"sales_stopped", 1, "sue", "why"});
  ledger_.run(MarkAccount{"ann", "blocked", "yes", "sue", "why"});
  ledger_.run(SetRule{"verified_only", 1, "sue", "why"});
  EXPECT_EQ(pay(purchase), "stopped");
  ledger_.run(SetRule{"sales_stopped", 0, "sue", "why"});
  EXPECT_EQ(pay(purchase), "barred");
  EXPECT_EQ(error_of(ledger_.run(Withdraw{"ann", key(), 1, "account"})), "barred");
  ledger_.run(MarkAccount{"ann", "blocked", "no", "sue", "why"});
  EXPECT_EQ(pay(purchase), "unverified");
  EXPECT_EQ(ledger_.run(MarkAccount{"ann", "verified", "yes", "sue", ""}).status, 400);
  ledger_.run(MarkAccount{"ann", "verified", "yes", "sue", "passport"});
  EXPECT_EQ(pay(purchase), "");
}

}  // namespace
}  // namespace lottery_test
