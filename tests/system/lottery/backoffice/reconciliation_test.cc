// What staff do about money that fits nothing in the books.
#include "system/lottery/backoffice/reconciliation.h"

#include <gtest/gtest.h>

#include "system/lottery/ledger/ledger_node.h"
#include "system/lottery/payments/stripe.h"
#include "system/rpc/parse.h"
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

  void charge(const std::string& key, std::int64_t since_us, std::int64_t amount) {
    const rpc::Json metadata{{"lottery", "l"}, {"key", key}, {"since", std::to_string(since_us)}};
    charges_.push_back({{"id", "ch_1"},
                        {"status", "succeeded"},
                        {"amount", amount},
                        {"payment_intent", "pi_1"},
                        {"balance_transaction", "txn_1"},
                        {"metadata", metadata}});
  }

  std::vector<std::string> refunds;  // the forms of the requests

 private:
  static PaymentOptions options() {
    PaymentOptions options;
    options.lottery = "l";
    return options;
  }

  env::awaitable<env::Result<rpc::HttpResponse>> exchange(rpc::HttpRequest request) override {
    rpc::Json answer;
    if (request.method == "POST") {
      refunds.push_back(request.body);
      answer = rpc::parse(R"({"id": "re_1", "object": "refund", "status": "succeeded"})");
    } else {
      answer["data"] = request.target.starts_with("/v1/charges") ? charges_ : rpc::Json::array();
    }
    co_return rpc::json_response(200, answer.dump());
  }

  rpc::Json charges_ = rpc::Json::array();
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

}  // namespace
}  // namespace lottery_test
