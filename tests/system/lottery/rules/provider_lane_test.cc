// The ledger with a payment provider: docs/lottery/ledger-payments.md, case by case.
#include <gtest/gtest.h>

#include "tests/system/lottery/rules/ledger_driver.h"

namespace lottery_test {
namespace {

class ProviderLaneTest : public testing::Test {
 protected:
  static constexpr std::int64_t kConfirm_us = 30'000'000;
  static constexpr std::int64_t kKeys_us = 100'000'000;

  ProviderLaneTest() {
    ledger_.open();
    ledger_.run(UseProvider{kConfirm_us, kKeys_us});
    purchase_ = ledger_.held("hold");
    ledger_.pay(purchase_, "pay");
    charge_ = lease().at(0);
  }

  std::vector<PaymentView> lease() {
    return rpc::decode<PaymentViews>(ledger_.run(LeasePayments{"w", 100}).body).payments;
  }
  PaymentView tell(const PaymentView& payment, const std::string& state, const std::string& id) {
    return rpc::decode<PaymentView>(
        ledger_.run(RecordPayment{payment.payment, payment.since_us, state, id, id}).body);
  }
  Reply list(const std::string& kind, const PaymentView& payment, const std::string& id,
             std::int64_t fee = 0) {
    const std::string after = ledger_.state.provider(0).cursor;
    return ledger_.run(RecordMovement{after, after + "t", kind, payment.payment, payment.since_us,
                                      id, payment.amount, fee});
  }
  std::string state() { return ledger_.view(purchase_).state; }
  // Gives ann a balance of the price, 202.
  void fail_a_refund() {
    tell(charge_, "succeeded", "pi_1");
    ledger_.run(RefundPurchase{purchase_, "sue", "why not"});
    tell(lease().at(0), "failed", "re_1");
  }

  LedgerDriver ledger_;
  std::string purchase_;
  PaymentView charge_;
};

TEST_F(ProviderLaneTest, OnlyTheFirstIdIsStoredAndOnlyItsEndCounts) {
  EXPECT_EQ(tell(charge_, "open", "pi_1").object, "pi_1");
  EXPECT_EQ(tell(charge_, "open", "pi_2").object, "pi_1");
  EXPECT_EQ(tell(charge_, "failed", "pi_2").state, "OPEN");
  EXPECT_EQ(state(), "CHARGING");
  tell(charge_, "failed", "pi_1");
  EXPECT_EQ(state(), "HELD");
}

TEST_F(ProviderLaneTest, TheBankWithinHasNoSayInIt) {
  EXPECT_TRUE(ledger_.lease().calls.empty());
  EXPECT_EQ(ledger_.charge(purchase_, 1, "captured").status, 404);
  EXPECT_EQ(state(), "CHARGING");
}

TEST_F(ProviderLaneTest, TheTicketOfWhoWalksAwayComesBackOnceTheIntentIsCanceled) {
  tell(charge_, "open", "pi_1");
  ledger_.now_us += kConfirm_us;
  EXPECT_FALSE(lease().at(0).is_wanted);
  EXPECT_EQ(ledger_.available(), 98);
  tell(charge_, "failed", "pi_1");
  EXPECT_EQ(state(), "CANCELLED");
  EXPECT_EQ(ledger_.available(), 100);
  EXPECT_EQ(error_of(ledger_.pay(purchase_, "pay")), "expired");
}

TEST_F(ProviderLaneTest, WhoConfirmsInTheLastMomentGetsHisTicket) {
  tell(charge_, "open", "pi_1");
  ledger_.now_us += kConfirm_us;
  lease();
  tell(charge_, "succeeded", "pi_1");
  EXPECT_EQ(state(), "CONFIRMED");
}

TEST_F(ProviderLaneTest, AFailedRefundIsCreditedOnceInWhateverOrderItIsTold) {
  tell(charge_, "open", "pi_1");
  ledger_.cancel(purchase_, "cancel");
  tell(charge_, "succeeded", "pi_1");
  const PaymentView refund = lease().at(0);
  EXPECT_EQ(refund.intent, "pi_1");
  for (const char* told : {"failed", "succeeded", "failed"}) {
    EXPECT_EQ(tell(refund, told, "re_1").state, "FAILED");
  }
  list("charge", charge_, "pi_1", 28);
  list("refund", refund, "re_1");
  list("refund_failure", refund, "re_1");
  EXPECT_EQ(state(), "REFUNDED");
  EXPECT_EQ(ledger_.balance("WALLET[ann]"), 202);
  EXPECT_EQ(ledger_.balance("CLEARING[" + refund.payment + "]"), 0);
  EXPECT_EQ(ledger_.balance("SETTLED"), -202 + 28);
}

TEST_F(ProviderLaneTest, AChargeFromBeforeARestoreIsKeptForStaffAndBuysNothing) {
  PaymentView lost = charge_;
  lost.since_us -= 1;
  EXPECT_EQ(error_of(list("charge", lost, "pi_0")), "unmatched");
  EXPECT_EQ(state(), "CHARGING");
  EXPECT_EQ(ledger_.state.matters(0).strays.at(0).object, "pi_0");
}

TEST_F(ProviderLaneTest, StaffSeeAllStraysPageByPageAndWhatIsOpenForADay) {
  for (int i = 0; i < 130; ++i) {
    list("gift", charge_, "pi_0");
  }
  EXPECT_EQ(ledger_.state.matters(0).strays.size(), 100U);
  EXPECT_EQ(ledger_.state.matters(0, 100).strays.size(), 30U);
  EXPECT_TRUE(ledger_.state.matters(charge_.since_us + kKeys_us - 1).doubts.empty());
  EXPECT_EQ(ledger_.state.matters(charge_.since_us + kKeys_us).doubts.at(0).kind, "charge");
}

TEST_F(ProviderLaneTest, ADisputeBlocksPayoutsUntilStaffDecideAndNotAgain) {
  fail_a_refund();
  const RecordDispute dispute{charge_.payment, charge_.since_us, "dp_1", 150, "open"};
  ledger_.run(dispute);
  EXPECT_EQ(error_of(ledger_.run(Withdraw{"ann", "w1", 1, "acct_1"})), "blocked");
  ledger_.run(DecideDispute{"dp_1", 999, "sue", "stolen card"});
  ledger_.run(dispute);
  ledger_.run(DecideDispute{"dp_1", 999, "bob", "again"});
  EXPECT_EQ(ledger_.balance("WALLET[ann]"), 52);
  EXPECT_EQ(ledger_.run(Withdraw{"ann", "w2", 52, "acct_1"}).status, 202);
}

TEST_F(ProviderLaneTest, APayoutIsSentForHalfTheLifeOfItsKeyAndInDoubtAfterAllOfIt) {
  fail_a_refund();
  ledger_.run(Withdraw{"ann", "w1", 202, "acct_1"});
  const PaymentView payout = lease().at(0);
  EXPECT_TRUE(payout.is_wanted);
  ledger_.now_us += kKeys_us / 2;
  EXPECT_FALSE(lease().at(0).is_wanted);
  const ReturnPayout back{payout.reference, "sue", "never made"};
  EXPECT_EQ(error_of(ledger_.run(back)), "payment_in_progress");
  EXPECT_TRUE(ledger_.state.matters(ledger_.now_us).doubts.empty());
  ledger_.now_us += kKeys_us / 2;
  EXPECT_EQ(ledger_.state.matters(ledger_.now_us).doubts.size(), 1U);
  ledger_.run(back);
  EXPECT_EQ(ledger_.state.balance("ann").balance, 202);
}

}  // namespace
}  // namespace lottery_test
