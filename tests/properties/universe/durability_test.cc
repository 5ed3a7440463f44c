// Universes in which a sync fails as on ext4, or acknowledged data is lost.
#include <gtest/gtest.h>

#include <algorithm>
#include <string>

#include "properties/lottery/universe/universe.h"

namespace properties {
namespace {

Report run_with_fault(const std::string& fault, std::uint64_t seed) {
  const Scenario scenario = load_scenario("quick");
  const faults::Json plan =
      faults::parse_json(R"({"version": 1, "faults": [{)" + fault + "}]}", "plan");
  return Universe(scenario, seed, faults::plan_from_json(plan, "plan", scenario.plan_names()),
                  draw_workload(scenario, seed))
      .run({});
}

std::string first_violation_of(const Report& report, const std::string& id) {
  const auto& found = std::ranges::find(report.properties, id, &PropertyResult::id)->violations;
  return found.empty() ? "" : found.front().what;
}

class FailedSyncOf : public testing::TestWithParam<const char*> {};

TEST_P(FailedSyncOf, IsMadeGoodByTheNextProcess) {
  std::uint64_t stops = 0;
  for (std::uint64_t seed = 1; seed <= 3; ++seed) {
    const Report report = run_with_fault(
        R"("kind": "disk_error", "at_ms": 0, "for_ms": 60000, "hosts": ["ledger-1", "bank", "auditor"],
           "error_permille": 300, "failed_sync": "clean", "calls": ["sync )" +
            std::string(GetParam()) + "\"]",
        seed);
    EXPECT_EQ(first_violation_of(report, "S53"), "") << seed;
    EXPECT_EQ(report.verdict, Verdict::holds) << seed;
    stops += report.excused_stops;
  }
  EXPECT_GT(stops, 0U);
}

INSTANTIATE_TEST_SUITE_P(Files, FailedSyncOf,
                         testing::Values("log-founders", "log-past-*", "log-head", "log-[12]",
                                         "*.db", "*-journal"));

// The zeros that such a sync leaves count as damage, so the history goes on in another file.
TEST(FailedSync, ThatIsRevertedLeavesNothingThatTheHistoryNeeds) {
  std::uint64_t stops = 0;
  for (std::uint64_t seed = 1; seed <= 3; ++seed) {
    const Report report = run_with_fault(
        R"("kind": "disk_error", "at_ms": 0, "for_ms": 60000, "hosts": ["ledger-1", "reader-1"],
           "error_permille": 700, "failed_sync": "reverted", "calls": ["sync log-past-*"])",
        seed);
    EXPECT_EQ(first_violation_of(report, "S53"), "") << seed;
    stops += report.excused_stops;
  }
  EXPECT_GT(stops, 0U);
}

TEST(LostData, IsReportedWithItsFaultEvenIfAReadReplicaStillHasIt) {
  const Report report = run_with_fault(
      R"("kind": "disk_loss", "at_ms": 30000, "for_ms": 1000, "hosts": ["ledger-1", "ledger-2", "ledger-3"])",
      1);
  const std::string said = first_violation_of(report, "S9");
  EXPECT_EQ(report.verdict, Verdict::safety_violated);
  EXPECT_TRUE(said.starts_with("the voters have lost the committed entries 1 to ")) << said;
  ASSERT_GT(report.tally.charges, 0);
  EXPECT_TRUE(said.ends_with(
      " " + std::to_string(report.tally.charges) +
      " acknowledged purchases, after disk_loss on ledger-1, ledger-2, ledger-3 at 30000 ms"))
      << said;
}

TEST(LostData, IsNoneWhileOneVoterHasIt) {
  const Report report = run_with_fault(
      R"("kind": "disk_loss", "at_ms": 30000, "for_ms": 1000, "hosts": ["ledger-1", "ledger-2"])",
      1);
  EXPECT_EQ(first_violation_of(report, "S9"), "");
}

}  // namespace
}  // namespace properties
