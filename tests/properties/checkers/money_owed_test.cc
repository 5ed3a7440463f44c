// The statements of S86, for causes of money that a run seldom has together.
#include <gtest/gtest.h>

#include "properties/lottery/sales/statements.h"
#include "system/rpc/codec.h"
#include "system/store/database.h"

namespace properties {
namespace {

// The user "ada" has reserved two tickets at 3.00 each, as the purchase p2.0.
class StatementOfAda : public testing::Test {
 protected:
  StatementOfAda() {
    results_.execute(
        "CREATE TABLE tickets(draw, number, purchase, owner); CREATE TABLE wins(draw, ticket, "
        "tier);"
        "CREATE TABLE prizes(draw, tier, amount)");
    lottery::DrawView draw;
    draw.draw = "d";
    draw.price = 300;
    request(lottery::OpenDraw{}, 201, rpc::encode(draw));
    request(lottery::Hold{.user = "ada", .key = "k", .draw = "d", .sku = "s", .count = 2}, 201);
  }

  void request(const lottery::Command& command, int status, const std::string& body = "") {
    statements.add(command, {.status = status, .body = body}, std::to_string(++entries_) + ".0");
  }
  void moves(const char* kind, std::int64_t amount, const char* reference = "p2.0") {
    statements.add(
        {.sequence = ++rows_, .kind = kind, .key = "", .reference = reference, .amount = amount});
  }
  void issue_tickets() {
    results_.execute("INSERT INTO tickets VALUES ('d', 1, 'p2.0', 'ada'), ('d', 2, 'p2.0', 'ada')");
  }
  void win(std::int64_t amount) {
    results_.execute("INSERT INTO wins VALUES ('d', 2, 0); INSERT INTO prizes VALUES ('d', 0, " +
                     std::to_string(amount) + ")");
  }
  void refund(int status) {
    request(lottery::RefundPurchase{.purchase = "p2.0", .staff = "s", .reason = "r"}, status);
  }
  std::int64_t owed() { return statements.of_users(results_)["ada"].owed(); }

  Statements statements;

 private:
  store::Database results_{{.path = ":memory:", .vfs = ""}};
  std::int64_t entries_ = 0;
  std::int64_t rows_ = 0;
};

TEST_F(StatementOfAda, HasAChargeUntilItBuysTicketsOrIsRefunded) {
  moves("charge", 600);
  EXPECT_EQ(owed(), 600);
  issue_tickets();
  EXPECT_EQ(owed(), 0);
  refund(409);
  EXPECT_EQ(owed(), 0);
  refund(200);
  refund(200);
  EXPECT_EQ(owed(), 600);
  moves("refund", 600);
  EXPECT_EQ(owed(), 0);
  moves("refund_failure", 600);
  EXPECT_EQ(owed(), 600);
  EXPECT_EQ(statements.at_bank(), 600);
}

TEST_F(StatementOfAda, CountsARepeatedRowOnceButNotAnotherRowWithItsNumber) {
  for (const char* key : {"charge-1", "charge-1", "charge-2"}) {
    statements.add({.sequence = 1, .kind = "charge", .key = key, .reference = "p2.0", .amount = 5});
  }
  EXPECT_EQ(owed(), 10);
}

TEST_F(StatementOfAda, TakesADisputeInPlaceOfARefundThatIsDue) {
  moves("charge", 600);
  issue_tickets();
  moves("dispute", 600);
  EXPECT_EQ(owed(), 0);
  refund(200);
  EXPECT_EQ(owed(), 0);
  moves("dispute_reversal", 600);
  EXPECT_EQ(owed(), 600);
}

TEST_F(StatementOfAda, HasPrizesCorrectionsAndPayouts) {
  issue_tickets();
  win(1000);
  const lottery::CorrectBalance correction{
      .customer = "ada", .id = "c", .amount = -50, .staff = "s", .reason = "r"};
  request(correction, 200);
  request(correction, 200);
  request(lottery::Withdraw{.user = "ada", .key = "w", .amount = 100, .account = "a"}, 202);
  EXPECT_EQ(owed(), 350);
  moves("payout", 100, "w5.0");
  EXPECT_EQ(owed(), 250);
}

TEST_F(StatementOfAda, HasAnUnmatchedRowOnceStaffHaveBookedIt) {
  moves("charge", 70, "p0.1");
  EXPECT_EQ(statements.at_bank(), 0);
  request(
      lottery::SettleStray{
          .movement = "bank-row-1", .customer = "ada", .staff = "s", .reason = "r"},
      200);
  EXPECT_EQ(owed(), 70);
  EXPECT_EQ(statements.at_bank(), 70);
}

}  // namespace
}  // namespace properties
