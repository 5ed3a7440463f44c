// S41: an excuse needs its fault, so universes without faults grant none.
#include "properties/lottery/evidence/excuses.h"

#include <gtest/gtest.h>

#include "properties/lottery/universe/universe.h"
#include "tests/properties/checkers/stage.h"

namespace properties {
namespace {

std::uint64_t excuses_in(const Scenario& scenario, std::uint64_t seed, const faults::Plan& plan) {
  Universe universe(scenario, seed, plan, draw_workload(scenario, seed));
  const Report report = universe.run({});
  EXPECT_EQ(report.verdict, Verdict::holds) << "seed " << seed;
  std::uint64_t count = 0;
  for (const auto& [probe, hits] : report.probes) {
    count += probe.starts_with("excuse.") ? hits : 0;
  }
  return count;
}

Scenario a_short_sale() {
  Scenario scenario = load_scenario("quick");
  scenario.users = 3;
  scenario.duration_s = 8;
  scenario.closes_at_s = 8;
  return scenario;
}

TEST(ExcusesOfUniverses, ThreeHundredWithoutFaultsGrantNone) {
  const Scenario scenario = a_short_sale();
  std::uint64_t count = 0;
  for (std::uint64_t seed = 1; seed <= 300; ++seed) {
    count += excuses_in(scenario, seed, {});
  }
  EXPECT_EQ(count, 0U);
}

TEST(ExcusesOfUniverses, ALostDiskIsCountedAsOne) {
  faults::Fault loss;
  loss.kind = faults::Kind::disk_loss;
  loss.at_ms = 4000;
  loss.for_ms = 1000;
  loss.hosts = {"ledger-2"};
  faults::Plan plan;
  plan.faults = {loss};
  EXPECT_GT(excuses_in(a_short_sale(), 1, plan), 0U);
}

TEST(ExcusesOnPaper, OnlyAMisbehavingBankMayForgetAKey) {
  for (const bool misbehaves : {true, false}) {
    Stage stage;
    stage.world.is_bank_forgetful = misbehaves;
    stage.emit(lottery::BankMoved{1, "charge", "k", "p2.0", 400, 1});
    EXPECT_EQ(
        stage.complaint("S41"),
        misbehaves ? "" : "the bank has forgotten a key, and no fault has struck that explains it");
  }
}

}  // namespace
}  // namespace properties
