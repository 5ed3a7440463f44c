// Books of a backup, and a bank that has gone on.
#include "system/serve/backup/reconcile.h"

#include <gtest/gtest.h>

#include "system/lottery/bank/bank_books.h"
#include "tests/system/lottery/rules/ledger_driver.h"

namespace serve {
namespace {

class Reconciling : public testing::Test {
 protected:
  Reconciling() {
    store::migrate(bank, lottery::bank_schema());
    ledger.open();
  }

  std::string paying(const std::string& key) {
    std::string purchase = ledger.held(key, 1);
    ledger.pay(purchase, "pay-" + key);
    return purchase;
  }
  // `attempt`: 0 for a refund.
  void bank_moves(const std::string& purchase, int attempt) {
    const std::string kind = attempt == 0 ? "refund" : "charge";
    const std::string key =
        kind + "-" + purchase + (attempt == 0 ? "" : "-" + std::to_string(attempt));
    bank.run("INSERT INTO outcomes VALUES (NULL, ?1, 'done', ?2, 0)", key, purchase);
    bank.run("INSERT INTO journal VALUES (NULL, ?1, ?2, ?3, 101, 0, 0)", kind, key, purchase);
  }
  Reconciled reconciled() {
    return reconcile(ledger.state, ledger.database, bank, [](const lottery::Entry&) {});
  }

  lottery_test::LedgerDriver ledger;
  store::Database bank{{":memory:", ""}};
};

TEST_F(Reconciling, WhoeverWasRefundedGetsNoTicket) {
  const std::string late = paying("late");
  const std::string quick = paying("quick");
  bank_moves(late, 1);
  bank_moves(quick, 1);
  ledger.charge(quick, 1, "captured");
  bank_moves(late, 0);
  const Reconciled done = reconciled();
  EXPECT_EQ(ledger.view(late).state, "REFUNDED");
  EXPECT_EQ(ledger.view(quick).state, "CONFIRMED");
  EXPECT_EQ(done.refunded_before.count, 1);
  EXPECT_EQ(done.completed.count, 0);
}

TEST_F(Reconciling, AReservationGetsItsTicketAlsoAfterADecline) {
  const std::string purchase = ledger.held("one", 1);
  bank_moves(purchase, 2);
  EXPECT_EQ(reconciled().completed.amount, 101);
  EXPECT_EQ(ledger.view(purchase).state, "CONFIRMED");
  EXPECT_EQ(ledger.view(purchase).attempt, 2);
}

TEST_F(Reconciling, NoIdThatTheBankKnowsIsUsedAgain) {
  bank.run("INSERT INTO outcomes VALUES (NULL, 'charge-p90.0-1', 'declined', 'p90.0', 0)");
  EXPECT_EQ(reconciled().last_entry, 90);
  EXPECT_GE(ledger.state.applied_index(), 90);
}

}  // namespace
}  // namespace serve
