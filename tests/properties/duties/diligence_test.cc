// L14 on paper: ann has asked to pay by card.
#include "system/lottery/protocol/restore_events.h"
#include "tests/properties/duties/duty_test.h"

namespace properties {
namespace {

class DiligenceTest : public DutyTest {
 protected:
  DiligenceTest() {
    stage.open_and_hold();
    stage.pay();
  }

  void calls_the_bank() {
    stage.emit(lottery::BankCallSent{"charge", "charge-p2.0-1", "p2.0", "app"});
    stage.emit(lottery::BankCallOver{"app", 1, 10});
  }
  void provider_has_a_lost_charge() {
    stage.emit(lottery::PaymentLost{"charge", "p0.7", ""});
    stage.emit(lottery::BankMoved{1, "charge", "charge-p0.7-1", "p0.7", 175, 0, "txn_1", "pi_1"});
  }
};

TEST_F(DiligenceTest, TheBankIsCalledSoon) {
  pass(3);
  EXPECT_EQ(stage.complaint("L14"), "");
  pass(1);
  EXPECT_EQ(stage.complaint("L14"),
            "it takes more than 3000 ms to call the bank under charge-p2.0-1, although no fault "
            "has struck");
}

TEST_F(DiligenceTest, AndOnce) {
  calls_the_bank();
  pass(4);
  EXPECT_EQ(stage.complaint("L14"), "");
  calls_the_bank();
  EXPECT_EQ(stage.complaint("L14"),
            "app calls the bank again under charge-p2.0-1, although no fault has struck");
}

TEST_F(DiligenceTest, ItsAnswerIsRecorded) {
  calls_the_bank();
  stage.bank_captures();
  pass(4);
  EXPECT_EQ(stage.complaint("L14"),
            "it takes more than 3000 ms to record the bank's answer to charge-p2.0-1, although no "
            "fault has struck");
}

TEST_F(DiligenceTest, NobodyAsksForCallsThatAreNotThere) {
  calls_the_bank();
  pass(7);
  stage.apply({lottery::LeaseBankCalls{"app", 1, 0}});
  EXPECT_EQ(stage.complaint("L14"),
            "app asks the ledger for bank calls, and there is nothing to pay");
}

TEST_F(DiligenceTest, ARowOfTheBankThatFitsNothingIsReported) {
  calls_the_bank();
  for (const std::int64_t row : {1, 2}) {
    const std::string purchase = "p0." + std::to_string(row);
    const std::string key = "charge-" + purchase + "-1";
    stage.emit(lottery::PaymentLost{"charge", purchase, ""});
    stage.emit(lottery::BankMoved{row, "charge", key, purchase, 175});
    stage.apply({lottery::RecordSettlement{row, "charge", key, purchase, 175}});
  }
  stage.apply({lottery::RecordStray{"bank-row-1", "charge", "charge-p0.1-1", "", 175}});
  pass(7);
  EXPECT_EQ(
      stage.complaint("L14"),
      "it takes more than 6000 ms to report bank-row-2 to staff, although no fault has struck");
}

const std::string kUnread =
    "it takes more than 6000 ms to read txn_1 in the provider's list, although no fault has struck";

TEST_F(DiligenceTest, TheProvidersListIsRead) {
  calls_the_bank();
  provider_has_a_lost_charge();
  pass(7);
  EXPECT_EQ(stage.complaint("L14"), kUnread);
}

TEST_F(DiligenceTest, ButNotBeforeAServerHasTheProvider) {
  stage.world.set_up.adopts_provider = true;
  calls_the_bank();
  provider_has_a_lost_charge();
  pass(7);
  EXPECT_EQ(stage.complaint("L14"), "");
}

TEST_F(DiligenceTest, FromThenOnItIs) {
  stage.world.set_up.adopts_provider = true;
  calls_the_bank();
  stage.apply({lottery::UseProvider{60'000'000, 120'000'000}});
  provider_has_a_lost_charge();
  pass(7);
  EXPECT_EQ(stage.complaint("L14"), kUnread);
}

TEST_F(DiligenceTest, ACallToAProviderWaitsUntilARestoreIsConfirmed) {
  stage.apply({lottery::UseProvider{60'000'000, 120'000'000}, lottery::MarkRestored{}});
  pass(5);
  stage.apply({lottery::ConfirmRestore{"warden", "all is settled"}});
  pass(3);
  EXPECT_EQ(stage.complaint("L14"), "");
  pass(1);
  EXPECT_TRUE(stage.complaint("L14").starts_with("it takes more than 3000 ms to call the bank"));
}

TEST_F(DiligenceTest, SlowServersHaveNoDeadlines) {
  stage.world.set_up.is_slow = true;
  pass(60);
  EXPECT_EQ(stage.complaint("L14"), "");
}

TEST_F(DiligenceTest, AFaultExcusesWorkThatWasOpenWhenItStruck) {
  strike();
  pass(60);
  EXPECT_EQ(stage.complaint("L14"), "");
}

}  // namespace
}  // namespace properties
