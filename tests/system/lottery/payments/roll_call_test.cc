// How a restored copy asks, through the provider, whether the original lottery is running.
#include <gtest/gtest.h>

#include <map>

#include "system/lottery/payments/stripe.h"
#include "tests/system/lottery/services_world.h"

namespace lottery_test {
namespace {

// As Stripe does, it stores the first response under each idempotency key.
class StripeThatStoresErrors final : public Stripe {
 public:
  explicit StripeThatStoresErrors(env::Env& env) : Stripe(env, {}) {}

  bool is_failing = false;
  std::string status = "requires_payment_method";  // of the intent

 private:
  env::awaitable<env::Result<rpc::HttpResponse>> exchange(rpc::HttpRequest request) override {
    const rpc::Json intent{{"id", "pi_1"}, {"status", status}};
    const rpc::HttpResponse response = rpc::json_response(is_failing ? 500 : 200, intent.dump());
    co_return request.method == "GET"
        ? response
        : stored_.try_emplace(request.header(kKeyHeader), response).first->second;
  }

  std::map<std::string, rpc::HttpResponse> stored_;
};

env::awaitable<void> call_the_roll(Stripe* stripe, std::string* outcome) {
  const std::optional<bool> is_running = co_await stripe->call_the_roll(1000);
  if (is_running) {
    *outcome = *is_running ? "running" : "silent";
  } else {
    *outcome = "unknown";
  }
}

class RollCall : public testing::Test {
 protected:
  std::string outcome() {
    std::string result;
    env::spawn(world.probe(), call_the_roll(&stripe, &result));
    world.run_until([&] { return !result.empty(); });
    return result;
  }

  ServicesWorld world;
  StripeThatStoresErrors stripe{world.probe()};
};

TEST_F(RollCall, HasAnOutcomeAfterAnOutageOfTheProvider) {
  stripe.is_failing = true;
  for (int attempt = 0; attempt < 10; ++attempt) {
    EXPECT_EQ(outcome(), "unknown");
  }
  stripe.is_failing = false;
  EXPECT_EQ(outcome(), "silent");
  stripe.status = "canceled";
  EXPECT_EQ(outcome(), "running");
}

}  // namespace
}  // namespace lottery_test
