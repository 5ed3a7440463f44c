// A payment at an app server with its worker: the bank is called at once, and the buyer's answer
// says what the bank decided.
#include <gtest/gtest.h>

#include <algorithm>

#include "system/lottery/deployment/start.h"
#include "system/lottery/protocol/routes.h"
#include "tests/system/lottery/services_world.h"

namespace lottery_test {
namespace {

const Deployment& deployment() {
  static const Deployment one{{{"app", Role::app, "here"},
                               {"bank", Role::bank, "here"},
                               {"beacon", Role::beacon, "here"},
                               {"auditor", Role::auditor, "here"},
                               {"ledger", Role::ledger, "here", 1}},
                              "secret",
                              "seeds",
                              {},
                              {},
                              {{opening()}}};
  return one;
}

class PaymentTest : public testing::Test {
 protected:
  PaymentTest() {
    for (const Site& site : deployment().sites) {
      world.add(site.name, [&site](env::Env& env) { return start(env, deployment(), site); });
    }
    world.run_for(seconds(1));
    purchase_ =
        rpc::decode<PurchaseView>(world.insist(Hold{"ann", "hold", "d", "s", 1, 0}).body).purchase;
  }

  rpc::HttpResponse pay(const std::string& key, const std::string& card,
                        env::Duration timeout = seconds(10)) {
    rpc::HttpRequest request;
    request.method = "POST";
    request.target = "/v1/purchases/" + purchase_ + "/pay";
    request.headers.emplace(kUserHeader, "ann");
    request.headers.emplace(kKeyHeader, key);
    request.body = request_body(Pay{.card = card});
    return world.request("app", std::move(request), timeout);
  }

  // Entries of the log that hold a command of this kind.
  template <class Wanted>
  std::int64_t entries() {
    return std::ranges::count_if(world.committed, [](const EntryCommitted& entry) {
      return std::ranges::any_of(commands_of(entry), [](const Command& command) {
        return std::holds_alternative<Wanted>(command);
      });
    });
  }

  ServicesWorld world;
  std::string purchase_;
};

TEST_F(PaymentTest, TheAnswerIsWhatTheBankDecided) {
  const rpc::HttpResponse paid = pay("pay", "visa");
  EXPECT_EQ(paid.status, 200);
  EXPECT_EQ(rpc::decode<PurchaseView>(paid.body).state, "CONFIRMED");
  // A repeated request is an entry of the log and has the same answer.
  EXPECT_EQ(entries<Pay>(), 1);
  EXPECT_EQ(pay("pay", "visa").body, paid.body);
  EXPECT_EQ(entries<Pay>(), 2);
}

TEST_F(PaymentTest, ADeclinedCardIsTheAnswerToo) {
  const rpc::HttpResponse declined = pay("pay", "declined");
  EXPECT_EQ(declined.status, 402);
  EXPECT_EQ(pay("pay", "declined").body, declined.body);
}

TEST_F(PaymentTest, ThePaymentAndTheLeaseOfItsBankCallAreOneEntry) {
  pay("pay", "visa");
  ASSERT_EQ(world.calls.size(), 1u);
  EXPECT_EQ(world.calls.front().first, "app");
  EXPECT_EQ(entries<LeaseBankCalls>(), 1);
  EXPECT_TRUE(std::ranges::any_of(world.committed, [](const EntryCommitted& entry) {
    const std::vector<Command> commands = commands_of(entry);
    return commands.size() == 2 && std::holds_alternative<Pay>(commands.front()) &&
           std::holds_alternative<LeaseBankCalls>(commands.back());
  }));
}

TEST_F(PaymentTest, ABankThatIsSlowLeavesTheOutcomeOpen) {
  world.host("bank").set("bank.latency_ms", 2500);
  const rpc::HttpResponse open = pay("pay", "visa");
  EXPECT_EQ(open.status, 202);
  EXPECT_EQ(rpc::decode<PurchaseView>(open.body).state, "CHARGING");
  world.run_for(seconds(3));
  EXPECT_EQ(pay("pay", "visa").status, 200);
}

TEST_F(PaymentTest, AnOpenOutcomeIsToldBeforeTheCallerGivesUp) {
  world.host("bank").set("bank.latency_ms", 60'000);
  for (const int timeout_ms : {500, 1200, 2000}) {
    EXPECT_EQ(pay("pay", "visa", milliseconds(timeout_ms)).status, 202) << timeout_ms;
  }
}

}  // namespace
}  // namespace lottery_test
