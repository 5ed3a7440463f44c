// L10 on a paper ledger.
#include "system/lottery/protocol/player_events.h"
#include "tests/properties/checkers/stage.h"

namespace properties {
namespace {

std::string view(const Stage& stage) { return view_reply(200, *stage.rules.purchase("p2.0")).body; }

// Everything but the reply to the buyer.
void buy_unheard(Stage& stage) {
  stage.open_and_hold();
  stage.pay();
  stage.emit(lottery::ClientReplied{"ann", "pay", "y1", 202, view(stage), 3});  // it is CHARGING
  stage.bank_captures();
  stage.apply({lottery::RecordCharge{"p2.0", "charge-p2.0-1", "captured"}});
  stage.settle_all();
}

TEST(BuyersLearn, AReplyIsEnough) {
  Stage stage;
  stage.buy();
  stage.finish();
  EXPECT_FALSE(stage.violates("L10")) << stage.failures();
}

TEST(BuyersLearn, ALookIsEnough) {
  Stage stage;
  buy_unheard(stage);
  stage.emit(lottery::ClientSaw{"ann", 1, 200, view(stage), 5});
  stage.finish();
  EXPECT_FALSE(stage.violates("L10")) << stage.failures();
}

TEST(BuyersLearn, WhoPaidAndHeardNothingIsAViolation) {
  Stage stage;
  buy_unheard(stage);
  stage.finish();
  EXPECT_TRUE(stage.violates("L10"));
}

bool violates_after_payout(const std::string& history) {
  Stage stage;
  const std::string news = "Status: The payout w7.0 of 0.75 is on its way.\n";
  stage.emit(lottery::PlayerRead{"ann", "/account", 200, "/payouts", "key", news});
  stage.emit(lottery::PlayerRead{"ann", "/account", 200, "", "", history});
  stage.finish();
  return stage.violates("L10");
}

TEST(BuyersLearn, AHistoryMustShowTheEndOfEachPayout) {
  EXPECT_FALSE(violates_after_payout("Payout w7.0 of 0.75 to acct_ann\n"));
  EXPECT_TRUE(violates_after_payout("Payout w7.0 of 0.75 to acct_ann is under way\n"));
  EXPECT_TRUE(violates_after_payout("Payout w5.0 of 0.75 to acct_ann\n"));
}

TEST(BuyersLearn, ARunThatWasCutShortProvesNothing) {
  Stage stage;
  stage.buy();
  stage.finish(false);
  EXPECT_EQ(stage.oracle.property("L10").checks(), 0u);
}

}  // namespace
}  // namespace properties
