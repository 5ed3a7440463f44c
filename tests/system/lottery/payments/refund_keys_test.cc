// The keys under which a refund is asked for, against a provider that answers by a script.
#include <gtest/gtest.h>

#include <deque>
#include <map>

#include "system/lottery/ledger/ledger_node.h"
#include "system/lottery/payments/cashier.h"
#include "system/lottery/payments/payment_steps.h"
#include "system/lottery/payments/stripe.h"
#include "tests/system/lottery/ledger_proxy.h"
#include "tests/system/lottery/services_world.h"

namespace lottery_test {
namespace {

// As Stripe does, it stores the first answer under each key, and refunds a charge again after a
// refund has failed.
struct RefundingProvider {
  std::deque<rpc::HttpResponse> errors;  // for the next new keys
  bool acts_despite_errors = false;
  std::string dispute;  // its status; empty: there is none
  std::map<std::string, rpc::HttpResponse> stored;
  rpc::Json refunds = rpc::Json::array();
  int posts = 0;

  rpc::HttpResponse answer(const rpc::HttpRequest& request) {
    if (request.method == "GET") {
      rpc::Json list;
      list["data"] = request.target.starts_with("/v1/disputes")
                         ? rpc::Json::array({rpc::Json{{"status", dispute}}})
                         : refunds;
      return rpc::json_response(200, list.dump());
    }
    ++posts;
    const auto [kept, is_new] = stored.try_emplace(request.header(kKeyHeader));
    if (is_new) {
      kept->second = execute();
      return kept->second;
    }
    rpc::HttpResponse repeated = kept->second;
    repeated.headers.emplace("idempotent-replayed", "true");
    return repeated;
  }

  rpc::HttpResponse execute() {
    const rpc::Json refund{{"id", "re_" + std::to_string(refunds.size() + 1)},
                           {"object", "refund"},
                           {"status", "succeeded"},
                           {"amount", 500}};
    if (errors.empty() || acts_despite_errors) {
      refunds.push_back(refund);
    }
    if (errors.empty()) {
      return rpc::json_response(200, refund.dump());
    }
    rpc::HttpResponse error = errors.front();
    errors.pop_front();
    return error;
  }
};

class ScriptedStripe final : public Stripe {
 public:
  ScriptedStripe(env::Env& env, RefundingProvider& provider) : Stripe(env, {}), script_(provider) {}

 private:
  env::awaitable<env::Result<rpc::HttpResponse>> exchange(rpc::HttpRequest request) override {
    co_return script_.answer(request);
  }

  RefundingProvider& script_;
};

env::awaitable<void> make_refund(Stripe* stripe, PaymentView refund, Standing* standing) {
  *standing = co_await stripe->make(std::move(refund));
}

// By a cashier that got the refund with the `lease`-th lease, and has found none.
Standing::Is refund_at(RefundingProvider& provider, std::int64_t lease) {
  PaymentView refund;
  refund.payment = "refund-p1.0";
  refund.kind = "refund";
  refund.amount = 500;
  refund.intent = "pi_1";
  refund.sends = lease;
  Standing standing;
  ServicesWorld world;
  world.add("cashier", [&](env::Env& env) {
    auto stripe = std::make_shared<ScriptedStripe>(env, provider);
    env::spawn(env, make_refund(stripe.get(), refund, &standing));
    return stripe;
  });
  world.run_for(seconds(1));
  return standing.is;
}

TEST(RefundKeys, ALateRequestMakesNoSecondRefundAfterTheFirstHasFailed) {
  RefundingProvider provider;
  EXPECT_EQ(refund_at(provider, 2), Standing::Is::succeeded);
  provider.refunds.at(0)["status"] = "failed";
  refund_at(provider, 1);
  EXPECT_EQ(provider.refunds.size(), 1U);
}

TEST(RefundKeys, ACashierThatHasStoodStillSendsNoRefundUnderAKeyThatMayBeForgotten) {
  PaymentView refund;
  refund.kind = "refund";
  refund.amount = 500;
  refund.is_wanted = true;
  const Standing none{Standing::Is::absent};
  EXPECT_EQ(after_answer(first_step(refund), none, seconds(1)).what, PaymentStep::Do::make);
  EXPECT_EQ(after_answer(first_step(refund), none, std::chrono::hours(24)).what,
            PaymentStep::Do::end);
}

TEST(RefundKeys, AStoredErrorIsFollowedByTheNextKey) {
  RefundingProvider provider;
  provider.errors = {rpc::json_response(500, "{}"),
                     rpc::json_response(400, R"({"error": {"type": "invalid_request_error"}})")};
  EXPECT_EQ(refund_at(provider, 1), Standing::Is::unknown);
  EXPECT_EQ(refund_at(provider, 2), Standing::Is::absent);
  EXPECT_EQ(refund_at(provider, 3), Standing::Is::succeeded);
  EXPECT_EQ(provider.stored.size(), 3U);
  EXPECT_EQ(provider.refunds.size(), 1U);
}

TEST(RefundKeys, AnErrorThatMadeTheRefundIsNotFollowedByAnotherKey) {
  RefundingProvider provider;
  provider.errors = {rpc::json_response(500, "{}")};
  provider.acts_despite_errors = true;
  EXPECT_EQ(refund_at(provider, 1), Standing::Is::unknown);
  EXPECT_EQ(refund_at(provider, 2), Standing::Is::succeeded);
  EXPECT_EQ(provider.stored.size(), 1U);
}

TEST(RefundKeys, AnOpenDisputeUsesUpOneKeyAndOneThatIsWonIsFollowedByTheNext) {
  RefundingProvider provider;
  provider.errors = {rpc::json_response(400, R"({"error": {"code": "charge_disputed"}})")};
  provider.dispute = "under_review";
  for (std::int64_t lease = 1; lease <= 3; ++lease) {
    EXPECT_EQ(refund_at(provider, lease), Standing::Is::absent);
  }
  EXPECT_EQ(provider.posts, 3);
  provider.dispute = "won";
  EXPECT_EQ(refund_at(provider, 4), Standing::Is::succeeded);
  EXPECT_EQ(provider.stored.size(), 2U);
}

// Only an error that the provider repeats shows that it has stored one under the key.
TEST(RefundKeys, ADisputeThatIsWonMeanwhileKeepsTheKeyUntilItsErrorIsRepeated) {
  RefundingProvider provider;
  provider.errors = {rpc::json_response(400, R"({"error": {"code": "charge_disputed"}})")};
  provider.dispute = "won";
  EXPECT_EQ(refund_at(provider, 1), Standing::Is::absent);
  EXPECT_EQ(provider.stored.size(), 1U);
  EXPECT_EQ(refund_at(provider, 2), Standing::Is::succeeded);
}

TEST(RefundKeys, ARefundFromBeforeALostDisputeCounts) {
  RefundingProvider provider;
  provider.errors = {rpc::json_response(400, R"({"error": {"code": "charge_disputed"}})")};
  provider.dispute = "lost";
  EXPECT_EQ(refund_at(provider, 1), Standing::Is::disputed);
  provider.execute();  // as a request of another cashier has done
  EXPECT_EQ(refund_at(provider, 2), Standing::Is::succeeded);
}

struct ScriptedCashier {
  ScriptedCashier(env::Env& env, RefundingProvider& provider, const LedgerMembers& ledger)
      : stripe(env, provider), cashier(env, ledger, stripe, {}) {
    cashier.start();
  }

  ScriptedStripe stripe;
  Cashier cashier;
};

// Staff have asked for the refund of a purchase, and the provider refuses it.
class RefusedRefund : public testing::Test {
 protected:
  RefusedRefund() {
    provider_.errors.assign(
        100, rpc::json_response(400, R"({"error": {"type": "invalid_request_error"}})"));
    world_.add("ledger", [](env::Env& env) { return LedgerNode::start(env, {{opening()}}); });
    world_.run_for(seconds(1));
    world_.insist(PaymentOptions().terms);
    const Reply held = world_.insist(Hold{"ann", "hold", "d", "s", 5, 0});
    purchase_ = rpc::decode<PurchaseView>(held.body).purchase;
    world_.insist(Pay{"ann", "pay", purchase_, "pm_card_visa"});
    const PaymentView charge = read<MoneyView>("money", purchase_).payments.at(0);
    world_.insist(RecordPayment{charge.payment, charge.since_us, "succeeded", "pi_1", "pi_1"});
    world_.insist(RefundPurchase{purchase_, "sue", "a test"});
    const LedgerMembers ledger =
        add_ledger_proxy(world_, [this](const LedgerCall& call, LedgerAnswers& answers) {
          if (hides_spent_keys_ && is_read_of("session", call)) {
            answers.clear();
          }
        });
    world_.add("cashier", [this, ledger](env::Env& env) {
      return std::make_shared<ScriptedCashier>(env, provider_, ledger);
    });
  }

  template <class View>
  View read(const char* what, const std::string& id = "") {
    return rpc::decode<View>(world_.query({what, id, "", std::string(kStale), 0}).body);
  }

  std::string purchase_;
  bool hides_spent_keys_ = false;
  RefundingProvider provider_;
  ServicesWorld world_;
};

TEST_F(RefusedRefund, RepeatsOnlyItsLatestKeyAlsoAfterARestart) {
  world_.run_for(seconds(55));
  world_.restart("cashier", simnet::StopKind::process);
  world_.run_for(seconds(55));
  EXPECT_GE(provider_.stored.size(), 10U);
  EXPECT_LT(provider_.posts, 2 * std::ssize(provider_.stored));
}

TEST_F(RefusedRefund, IsNotSentWhileItsLatestKeyIsUnknown) {
  world_.run_for(seconds(35));
  hides_spent_keys_ = true;
  world_.run_for(seconds(1));
  const int posts = provider_.posts;
  world_.run_for(seconds(60));
  EXPECT_EQ(provider_.posts, posts);
  hides_spent_keys_ = false;
  world_.run_for(seconds(60));
  EXPECT_GT(provider_.posts, posts);
}

TEST_F(RefusedRefund, PutsNothingOnTheBalanceIfOnlyTheRestOfAPartialOneFails) {
  const rpc::Json metadata{{"lottery", PaymentOptions().lottery}, {"key", "refund-" + purchase_}};
  provider_.refunds = {
      {{"id", "re_2"}, {"object", "refund"}, {"status", "failed"}, {"amount", 300}},
      {{"id", "re_1"}, {"object", "refund"}, {"status", "succeeded"}, {"amount", 200}}};
  provider_.refunds.at(0)["metadata"] = metadata;
  world_.run_for(seconds(60));
  const PaymentView refund = read<MoneyView>("money", purchase_).payments.at(1);
  EXPECT_EQ(refund.object, "re_2");
  EXPECT_EQ(refund.state, "SUCCEEDED") << "FAILED would put the whole price on the balance";
}

TEST_F(RefusedRefund, WaitsForStaffUntilItIsMade) {
  world_.run_for(seconds(5));
  EXPECT_EQ(read<MattersView>("matters").doubts.size(), 0U);
  world_.run_for(seconds(40));
  EXPECT_EQ(read<MattersView>("matters").doubts.size(), 1U);
  provider_.errors.clear();
  world_.run_for(seconds(12));
  EXPECT_EQ(provider_.refunds.size(), 1U);
  EXPECT_EQ(read<MattersView>("matters").doubts.size(), 0U);
}

}  // namespace
}  // namespace lottery_test
