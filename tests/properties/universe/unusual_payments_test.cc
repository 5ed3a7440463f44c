// Whole universes with payments that the shipped scenarios hardly have.
#include <gtest/gtest.h>

#include <string>

#include "properties/lottery/universe/universe.h"
#include "system/lottery/protocol/payment_messages.h"

namespace properties {
namespace {

// Notes the first refund that is sent.
class PaymentWatcher final : public Watcher {
 public:
  void on_event(simnet::Time at, const std::string& host, const env::EventRef& event) override {
    const auto* asked = event.as<lottery::ProviderAsked>();
    if (asked != nullptr && asked->key.starts_with("refund-") && refunder.empty()) {
      refunder = host;
      refund_at_ms = (at - simnet::Time()) / std::chrono::milliseconds(1);
    }
  }
  void on_fault(simnet::Time /*at*/, const faults::Fault& /*fault*/, bool /*strikes*/) override {}

  std::string refunder;
  std::int64_t refund_at_ms = 0;
};

// It ends with the first refund, if there is one.
Report watched_run(const Scenario& scenario, const faults::Plan& plan, PaymentWatcher& watcher) {
  Universe universe(scenario, 1, plan, draw_workload(scenario, 1));
  universe.watch(watcher);
  return universe.run([&watcher](const Progress&) { return watcher.refunder.empty(); });
}

TEST(UnusualPayments, ACashierThatStandsStillWhileItLooksForARefundIsNotAccused) {
  Scenario scenario = load_scenario("hard_provider");
  scenario.faults.clear();
  PaymentWatcher first;
  watched_run(scenario, {}, first);
  ASSERT_FALSE(first.refunder.empty());

  faults::Fault pause;
  pause.kind = faults::Kind::pause;
  pause.at_ms = first.refund_at_ms - 1;  // the answer to its look is on its way
  pause.for_ms = 11'000;
  pause.hosts = {first.refunder};
  faults::Plan plan;
  faults::insert(plan, pause);
  PaymentWatcher second;
  EXPECT_NE(watched_run(scenario, plan, second).verdict, Verdict::safety_violated);
  EXPECT_GT(second.refund_at_ms, first.refund_at_ms);
}

}  // namespace
}  // namespace properties
