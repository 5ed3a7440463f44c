// S35 on a paper ledger. Balances that come from prizes are in draws_test.cc.
#include "properties/lottery/pages/page_agreement.h"

#include "tests/properties/checkers/stage.h"

namespace properties {
namespace {

class PageAgreementTest : public testing::Test {
 protected:
  void says(const char* what, const char* key, const char* status) {
    stage.emit(lottery::PageStatus{"ann", what, key, status});
  }
  std::string untrue() const {
    std::string text;
    for (const Violation& violation : stage.oracle.property("S35").violations()) {
      text += violation.what;
    }
    return text;
  }

  Stage stage;
};

TEST_F(PageAgreementTest, TheTruthHolds) {
  stage.buy();
  stage.apply({lottery::Hold{"ann", "h2", "d", "s", 2, 1}});  // one ticket is left
  says("pay", "y1", "confirmed");
  says("hold", "h2", "rejected");
  says("hold", "never logged", "rejected");
  stage.emit(lottery::PageShowedBalance{"ann", 0, 0});
  stage.finish();
  EXPECT_EQ(untrue(), "");
  EXPECT_GE(stage.oracle.property("S35").checks(), 4U);
}

TEST_F(PageAgreementTest, APaymentThatIsUnderWayIsNotRejected) {
  stage.open_and_hold();
  stage.pay();
  says("pay", "y1", "rejected");
  EXPECT_EQ(untrue(), "ann's page says that pay y1 is rejected, and in the ledger it is under way");
}

TEST_F(PageAgreementTest, WhatWasCalledRejectedMustNotSucceedLater) {
  says("pay", "y1", "rejected");
  stage.buy();
  EXPECT_EQ(untrue(), "");
  stage.finish();
  EXPECT_EQ(untrue(), "ann's page says that pay y1 is rejected, and in the ledger it is confirmed");
}

TEST_F(PageAgreementTest, AReplyIsNoProofOfAConfirmation) {
  stage.open_and_hold();
  stage.emit(lottery::ClientReplied{"ann", "pay", "y1", 200, "{}", 2});
  says("pay", "y1", "confirmed");
  EXPECT_EQ(untrue(), "ann's page says that pay y1 is confirmed, and in the ledger it is unknown");
}

TEST_F(PageAgreementTest, TheCartOfAnEarlierVisitIsNotThisOne) {
  stage.emit(lottery::CartSent{"ann", 1});
  stage.apply(
      {lottery::SessionPut{.user = "ann", .session = "cart-ann", .version = 1, .data = ""}});
  says("cart", "", "ready");
  EXPECT_EQ(untrue(), "");
  says("shop", "", "loading");
  stage.emit(lottery::CartSent{"ann", 2});
  says("cart", "", "ready");
  EXPECT_EQ(untrue(),
            "ann's page says that version 2 of their cart is stored, and the ledger has version 1");
}

TEST_F(PageAgreementTest, NotEvenAPendingBalanceIsNegative) {
  stage.emit(lottery::PageShowedBalance{"ann", -200, 1});
  EXPECT_EQ(untrue(), "ann's page shows a balance of -2.00, which they have never had");
}

TEST(PageAgreement, AnAuditAcceptsTheFirstReleasesNegativeBalancesAndACartBeforeItsEntry) {
  Oracle oracle;
  const lottery::PageShowedBalance showed{"ann", -200, 1};
  oracle.observe({}, env::EventRef::of(showed));
  const lottery::PageStatus stored{"ann", "cart", "", "ready"};
  oracle.observe({}, env::EventRef::of(stored));
  EXPECT_TRUE(oracle.holds());
}

TEST_F(PageAgreementTest, NothingIsPendingAtRest) {
  stage.buy();
  stage.emit(lottery::PageShowedBalance{"ann", 0, 1});
  stage.finish();
  EXPECT_EQ(untrue(), "ann's page still marks the balance as pending, although all is at rest");
}

}  // namespace
}  // namespace properties
