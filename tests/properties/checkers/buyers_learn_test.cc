// L10 on a paper ledger.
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

TEST(BuyersLearn, ARunThatWasCutShortProvesNothing) {
  Stage stage;
  stage.buy();
  stage.finish(false);
  EXPECT_EQ(stage.oracle.property("L10").checks(), 0u);
}

}  // namespace
}  // namespace properties
