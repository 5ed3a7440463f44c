// What staff do about money that fits nothing in the books.
#include "system/lottery/backoffice/reconciliation.h"

#include <gtest/gtest.h>

#include "system/lottery/ledger/ledger_node.h"
#include "system/lottery/payments/stripe.h"
#include "system/rpc/parse.h"
#include "tests/system/lottery/ledger_proxy.h"
#include "tests/system/lottery/services_world.h"

namespace lottery_test {
namespace {

env::awaitable<void> keep_reply(env::awaitable<Reply> request, std::optional<Reply>* reply) {
  *reply = co_await std::move(request);
}

class AtTheDesk : public testing::Test {
 protected:
  AtTheDesk() {
    world.add("ledger", [](env::Env& env) { return LedgerNode::start(env, {{opening()}}); });
  }

  Reply reply_to(env::awaitable<Reply> request) {
    std::optional<Reply> reply;
    env::spawn(world.probe(), keep_reply(std::move(request), &reply));
    world.run_until([&] { return reply.has_value(); });
    return reply.value_or(Reply{});
  }

  MattersView matters() {
    return rpc::decode<MattersView>(world.query({"matters", "", "", std::string(kStale), 0}).body);
  }

  ServicesWorld world;
  LedgerClient ledger{world.probe(), LedgerMembers{{1, "ledger", false}}};
};

// There is no provider to ask.
class StrayRowOfTheBank : public AtTheDesk {
 protected:
  StrayRowOfTheBank() {
    world.insist(RecordStray{"bank-row-17", "charge", "charge-p97.0-1", "", 100});
  }

  Reconciliation reconciliation{world.probe(), ledger, nullptr};
};

TEST_F(StrayRowOfTheBank, IsSettledWithoutARefund) {
  ASSERT_EQ(matters().strays.size(), 1U);
  EXPECT_EQ(reply_to(reconciliation.settle({"bank-row-17", "", "sue", "a test"})).status, 200);
  EXPECT_TRUE(matters().strays.empty());
}

TEST_F(StrayRowOfTheBank, IsLeftForStaffWhenARestoreIsConfirmed) {
  world.insist(MarkRestored{});
  const Reply reply = reply_to(reconciliation.confirm({"sue", "read the report"}));
  ASSERT_EQ(reply.status, 200) << reply.body;
  EXPECT_EQ(rpc::decode<RestoreConfirmed>(reply.body).left, 1);
  EXPECT_EQ(matters().restored_us, 0);
  EXPECT_EQ(matters().strays.size(), 1U);
}

// It has made a charge, and its list of balance transactions is still empty.
class LaggingStripe final : public Stripe {
 public:
  explicit LaggingStripe(env::Env& env) : Stripe(env, options()) {}

  void charge(const std::string& key, std::int64_t since_us, std::int64_t amount,
              const char* status = "succeeded") {
    const rpc::Json metadata{{"lottery", "l"}, {"key", key}, {"since", std::to_string(since_us)}};
    lists_["/v1/charges"].push_back({{"id", "ch_1"},
                                     {"status", status},
                                     {"amount", amount},
                                     {"payment_intent", "pi_1"},
                                     {"balance_transaction", "txn_1"},
                                     {"metadata", metadata}});
  }

  // As an earlier request of a desk has made it.
  void list_refund(const char* status) {
    const rpc::Json metadata{{"lottery", "l"}, {"key", "refund-txn_1"}};
    lists_["/v1/refunds"].push_back({{"id", "re_1"},
                                     {"object", "refund"},
                                     {"status", status},
                                     {"amount", 200},
                                     {"metadata", metadata}});
  }

  void refund_by_hand(std::int64_t amount) {
    lists_["/v1/refunds"].push_back(
        {{"id", "re_0"}, {"object", "refund"}, {"status", "succeeded"}, {"amount", amount}});
  }

  void pay_out(const std::string& reference, const std::string& user) {
    const rpc::Json metadata{
        {"lottery", "l"}, {"key", "payout-" + reference}, {"reference", reference}, {"user", user}};
    lists_["/v1/transfers"].push_back({{"id", "tr_1"},
                                       {"amount", 300},
                                       {"balance_transaction", "txn_3"},
                                       {"metadata", metadata}});
  }

  std::vector<std::string> refunds;  // the forms of the requests
  std::string failing = "none";      // the beginning of the requests that get a 503

 private:
  static PaymentOptions options() {
    PaymentOptions options;
    options.lottery = "l";
    return options;
  }

  env::awaitable<env::Result<rpc::HttpResponse>> exchange(rpc::HttpRequest request) override {
    if ((request.method + " " + request.target).starts_with(failing)) {
      co_return rpc::json_response(503, "{}");
    }
    rpc::Json answer;
    if (request.method == "POST") {
      refunds.push_back(request.body);
      answer = rpc::parse(R"({"id": "re_1", "object": "refund", "status": "succeeded"})");
      answer["balance_transaction"] = "txn_2";
    } else {
      const auto list = lists_.find(request.target.substr(0, request.target.find('?')));
      answer["data"] = list == lists_.end() ? rpc::Json::array() : list->second;
    }
    co_return rpc::json_response(200, answer.dump());
  }

  std::map<std::string, rpc::Json> lists_;  // by their paths
};

class ChargeThatIsListedLate : public AtTheDesk {
 protected:
  ChargeThatIsListedLate() {
    world.insist(PaymentOptions().terms);
    const Reply held = world.insist(Hold{"ann", "hold", "d", "s", 5, 0});
    purchase = rpc::decode<PurchaseView>(held.body).purchase;
    world.insist(Pay{"ann", "pay", purchase, "pm_card_visa"});
  }

  PaymentView payment() {
    const LedgerAnswer money = world.query({"money", purchase, "", std::string(kStale), 0});
    return rpc::decode<MoneyView>(money.body).payments.at(0);
  }

  std::int64_t refunded_by_a_restore() {
    world.insist(MarkRestored{});
    const Reply reply = reply_to(reconciliation.confirm({"sue", "read the report"}));
    EXPECT_EQ(reply.status, 200) << reply.body;
    EXPECT_TRUE(matters().strays.empty());
    return rpc::decode<RestoreConfirmed>(reply.body).charges_refunded;
  }

  std::string purchase;
  LaggingStripe stripe{world.probe()};
  Reconciliation reconciliation{world.probe(), ledger, &stripe};
};

TEST_F(ChargeThatIsListedLate, IsRefundedOnceIfTheBackupLacksItsPurchase) {
  stripe.charge("charge-p87.0-1", 7, 200);
  EXPECT_EQ(refunded_by_a_restore(), 1);
  EXPECT_EQ(refunded_by_a_restore(), 0);
  ASSERT_EQ(stripe.refunds.size(), 1U);
  EXPECT_TRUE(stripe.refunds[0].starts_with("payment_intent=pi_1&")) << stripe.refunds[0];

  world.insist(RecordMovement{"", "txn_1", "charge", "charge-p87.0-1", 7, "pi_1", 200});
  EXPECT_TRUE(matters().strays.empty());
}

TEST_F(ChargeThatIsListedLate, IsRefundedIfAnotherPurchaseHasItsId) {
  stripe.charge(payment().payment, payment().since_us + 1, payment().amount);
  EXPECT_EQ(refunded_by_a_restore(), 1);
  EXPECT_EQ(payment().state, "NEW");
}

TEST_F(ChargeThatIsListedLate, PaysThePurchaseOfTheBackup) {
  stripe.charge(payment().payment, payment().since_us, payment().amount);
  EXPECT_EQ(refunded_by_a_restore(), 0);
  EXPECT_EQ(payment().state, "SUCCEEDED");
  EXPECT_EQ(refunded_by_a_restore(), 0);
}

TEST_F(ChargeThatIsListedLate, IsRefundedIfItIsOfAnotherAttempt) {
  stripe.charge("charge-" + purchase + "-2", payment().since_us, payment().amount);
  EXPECT_EQ(refunded_by_a_restore(), 1);
  EXPECT_EQ(payment().state, "NEW");
}

TEST_F(ChargeThatIsListedLate, IsRefundedIfItsPaymentHasFailed) {
  world.insist(RecordPayment{payment().payment, payment().since_us, "failed"});
  ASSERT_EQ(payment().state, "FAILED");
  stripe.charge(payment().payment, payment().since_us, payment().amount);
  EXPECT_EQ(refunded_by_a_restore(), 1);
}

// A debit has its balance transaction before it has succeeded.
TEST_F(ChargeThatIsListedLate, PaysNothingWhileItIsPending) {
  stripe.charge(payment().payment, payment().since_us, payment().amount, "pending");
  EXPECT_EQ(refunded_by_a_restore(), 0);
  EXPECT_EQ(payment().state, "NEW");
}

TEST_F(ChargeThatIsListedLate, IsNoStrayBecauseTheLedgerRefusesToRead) {
  stripe.charge(payment().payment, payment().since_us, payment().amount);
  world.insist(MarkRestored{});
  const auto refuse = [](const LedgerCall& call, LedgerAnswers& answers) {
    answers.at(0).status = is_read_of("money", call) ? 400 : answers.at(0).status;
  };
  LedgerClient refusing(world.probe(), add_ledger_proxy(world, refuse));
  world.run_for(seconds(1));
  Reconciliation at_desk(world.probe(), refusing, &stripe);
  EXPECT_EQ(reply_to(at_desk.confirm({"sue", "read the report"})).status, 503);
  EXPECT_TRUE(stripe.refunds.empty());
  EXPECT_TRUE(matters().strays.empty());
}

TEST_F(ChargeThatIsListedLate, IsNotOverlookedByAServerWithoutTheProvider) {
  world.insist(MarkRestored{});
  Reconciliation without_provider(world.probe(), ledger, nullptr);
  EXPECT_EQ(reply_to(without_provider.confirm({"sue", "read the report"})).status, 503);
  EXPECT_NE(matters().restored_us, 0);
}

TEST_F(ChargeThatIsListedLate, KeepsTheRestoreUnconfirmedWhileACallToTheProviderFails) {
  stripe.charge("charge-p87.0-1", 7, 200);
  world.insist(MarkRestored{});
  for (const char* const call : {"GET /v1/transfers", "GET /v1/balance_transactions",
                                 "GET /v1/charges", "GET /v1/refunds", "POST /v1/refunds"}) {
    stripe.failing = call;
    EXPECT_EQ(reply_to(reconciliation.confirm({"sue", "read the report"})).status, 503) << call;
    EXPECT_NE(matters().restored_us, 0) << call;
  }
  stripe.failing = "none";
  EXPECT_EQ(refunded_by_a_restore(), 1);
}

TEST_F(ChargeThatIsListedLate, IsLeftAloneByAConfirmationWithoutARestore) {
  stripe.charge("charge-p87.0-1", 7, 200);
  EXPECT_EQ(reply_to(reconciliation.confirm({"sue", "once more"})).status, 200);
  EXPECT_TRUE(stripe.refunds.empty());
}

TEST_F(ChargeThatIsListedLate, LeavesNoStrayWhenItsRefundIsListed) {
  stripe.charge("charge-p87.0-1", 7, 200);
  ASSERT_EQ(refunded_by_a_restore(), 1);
  world.insist(RecordMovement{"", "txn_2", "refund", "refund-txn_1", 0, "re_1", 200});
  EXPECT_TRUE(matters().strays.empty());
}

TEST_F(ChargeThatIsListedLate, IsNotRefundedAgain) {
  stripe.charge("charge-p87.0-1", 7, 200);
  stripe.list_refund("succeeded");
  EXPECT_EQ(refunded_by_a_restore(), 1);
  EXPECT_TRUE(stripe.refunds.empty());
}

TEST_F(ChargeThatIsListedLate, StaysListedIfItsRefundHasFailed) {
  world.insist(RecordStray{"txn_1", "charge", "charge-p87.0-1", "pi_1", 200});
  stripe.list_refund("failed");
  EXPECT_EQ(reply_to(reconciliation.settle({"txn_1", "", "sue", "a test"})).status, 409);
  EXPECT_EQ(matters().strays.size(), 1U);
}

TEST_F(ChargeThatIsListedLate, IsPutOnNoBalanceAfterAPartialRefund) {
  world.insist(RecordStray{"txn_1", "charge", "charge-p87.0-1", "pi_1", 200});
  stripe.refund_by_hand(50);
  EXPECT_EQ(reply_to(reconciliation.settle({"txn_1", "ann", "sue", "a test"})).status, 409);
  EXPECT_EQ(reply_to(reconciliation.settle({"txn_1", "", "sue", "a test"})).status, 200);
  ASSERT_EQ(stripe.refunds.size(), 1U);
  EXPECT_EQ(stripe.refunds[0].find("amount="), std::string::npos) << "so only the rest is refunded";
}

TEST_F(ChargeThatIsListedLate, NeedsNoRefundAfterPartialOnesThatAddUp) {
  world.insist(RecordStray{"txn_1", "charge", "charge-p87.0-1", "pi_1", 200});
  stripe.refund_by_hand(50);
  stripe.refund_by_hand(150);
  EXPECT_EQ(reply_to(reconciliation.settle({"txn_1", "", "sue", "a test"})).status, 200);
  EXPECT_TRUE(stripe.refunds.empty());
}

TEST_F(ChargeThatIsListedLate, ShowsATrialRestoreThatTheOriginalIsRunning) {
  world.insist(SessionPut{std::string(kLedgerItself), std::string(kRestoreTimeNote), 1, "1000"});
  world.insist(MarkRestored{});
  stripe.charge("charge-p87.0-1", 1001, 200);
  EXPECT_EQ(reply_to(reconciliation.confirm({"sue", "a trial"})).status, 409);
  EXPECT_TRUE(stripe.refunds.empty());
  EXPECT_NE(matters().restored_us, 0);
}

void lose_reply_to_stray(const LedgerCall& call, LedgerAnswers& answers) {
  const auto* const commands = std::get_if<Proposals>(&call);
  if (commands != nullptr && is_one_of<RecordStray>(commands->front())) {
    answers.clear();
  }
}

TEST_F(ChargeThatIsListedLate, StaysListedWhileItsRefundIsNotBooked) {
  world.insist(RecordStray{"txn_1", "charge", "charge-p87.0-1", "pi_1", 200});
  LedgerClient losing(world.probe(), add_ledger_proxy(world, lose_reply_to_stray));
  world.run_for(seconds(1));
  Reconciliation at_desk(world.probe(), losing, &stripe);
  EXPECT_EQ(reply_to(at_desk.settle({"txn_1", "", "sue", "a test"})).status, 503);
  EXPECT_EQ(std::ranges::count(matters().strays, "txn_1", &StrayView::movement), 1);
}

class PayoutThatIsListedLate : public ChargeThatIsListedLate {};

TEST_F(PayoutThatIsListedLate, EndsTheConfirmationIfItMayNotBeBooked) {
  stripe.pay_out("w98.0", "ann");
  world.insist(MarkRestored{});
  LedgerClient losing(world.probe(), add_ledger_proxy(world, lose_reply_to_stray));
  world.run_for(seconds(1));
  Reconciliation at_desk(world.probe(), losing, &stripe);
  EXPECT_EQ(reply_to(at_desk.confirm({"sue", "read the report"})).status, 503);
  const Reply again = reply_to(reconciliation.confirm({"sue", "read the report"}));
  ASSERT_EQ(again.status, 200) << again.body;
  EXPECT_EQ(rpc::decode<RestoreConfirmed>(again.body).payouts_booked, 1);
}

}  // namespace
}  // namespace lottery_test
