// A ledger that is down from the start has not said which formats it knows, so the leader takes no
// command that needs a later one. The website tells users so.
#include <gtest/gtest.h>

#include "properties/lottery/universe/universe.h"
#include "system/lottery/protocol/player_events.h"

namespace properties {
namespace {

class ReasonWatcher final : public Watcher {
 public:
  void on_event(simnet::Time /*at*/, const std::string& /*host*/,
                const env::EventRef& event) override {
    const auto* got = event.as<lottery::TesterGot>();
    told += got != nullptr && got->answer.find("has been upgraded") != std::string::npos ? 1 : 0;
  }
  void on_fault(simnet::Time /*at*/, const faults::Fault& /*fault*/, bool /*strikes*/) override {}
  void on_books(simnet::Time /*at*/, const Evidence& /*evidence*/) override {}

  int told = 0;
};

TEST(UnknownFormat, AWebsiteThatGivesItAsTheReasonIsNotAccused) {
  const Scenario scenario = scenario_from_json(
      faults::parse_json(R"({"like": "busy_site", "players": 1, "testers": 3, "learners": 1})",
                         "test"),
      "test");
  faults::Fault crash;
  crash.kind = faults::Kind::crash;
  crash.for_ms = 30'000;
  crash.hosts = {"reader-1"};
  faults::Plan plan;
  faults::insert(plan, crash);

  ReasonWatcher watcher;
  Universe universe(scenario, 1, plan, draw_workload(scenario, 1));
  universe.watch(watcher);
  const Report report = universe.run([](const Progress&) { return true; });
  EXPECT_NE(report.verdict, Verdict::safety_violated);
  EXPECT_GT(watcher.told, 0);
}

}  // namespace
}  // namespace properties
