// S32 on a paper ledger: a bank that forgets a key and charges again.
#include "tests/properties/checkers/stage.h"

namespace properties {
namespace {

// `again`: the bank knows that it should have remembered the first charge.
void charge_twice(Stage& stage, std::int64_t again) {
  stage.buy();
  stage.emit(
      lottery::BankMoved{++stage.bank_sequence, "charge", "charge-p2.0-1", "p2.0", 400, again});
}

TEST(TakenAgain, TheSecondChargeIsOnTheBalanceAtTheEnd) {
  Stage stage;
  charge_twice(stage, 1);
  stage.apply({lottery::RecordSettlement{2, "charge", "charge-p2.0-1", "p2.0", 400}});
  stage.finish();
  EXPECT_EQ(stage.failures(), "");
  EXPECT_EQ(stage.oracle.property("S32").checks(), 3u);
}

TEST(TakenAgain, ASecondChargeThatNobodyGivesBackIsNoticed) {
  Stage stage;
  charge_twice(stage, 1);
  stage.finish();
  EXPECT_TRUE(stage.violates("S32"));
  EXPECT_FALSE(stage.violates("S3"));
}

TEST(TakenAgain, ABankThatKeptItsPromiseIsNoExcuse) {
  Stage stage;
  charge_twice(stage, 0);
  EXPECT_TRUE(stage.violates("S3"));
}

TEST(TakenAgain, MoneyForAChargeThatWasDueIsNoticed) {
  Stage stage;
  stage.buy();
  // The log has a row that the bank never wrote.
  stage.apply({lottery::RecordSettlement{2, "charge", "charge-p2.0-1", "p2.0", 400}});
  stage.finish();
  EXPECT_TRUE(stage.violates("S32"));
}

}  // namespace
}  // namespace properties
