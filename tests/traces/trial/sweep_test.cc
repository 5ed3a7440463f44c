// Seeds of a system that is right, and of one that is wrong in each way that a trial can notice.
#include "traces/trial/sweep.h"

#include <gtest/gtest.h>

#include "system/probe/probe.h"
#include "tests/support/sanitized.h"
#include "tests/traces/trial/shop.h"
#include "traces/trial/holds.h"

namespace trial_test {
namespace {

using fuzz::Kind;

trial::Swept sweep(Bug bug, std::uint64_t last, unsigned repeat_percent = 0) {
  return trial::sweep(shop(bug), {.last = last, .repeat_percent = repeat_percent});
}

TEST(Sweep, AGoodShopHolds) {
  const trial::Swept swept = sweep(Bug::none, 40, 20);
  EXPECT_EQ(swept.seeds, 40u);
  EXPECT_GT(swept.faults, 40u);
  for (const trial::Finding& finding : swept.findings) {
    ADD_FAILURE() << "seed " << finding.first << ": " << finding.message;
  }
}

TEST(Sweep, SaysWhichSituationsWereTooRare) {
  const trial::Trial coin{
      .name = "coin",
      .begin =
          [](trial::Run& run) {
            probe::hit<"coin.thrown">();
            run.reached(run.world().stream("coin").ratio(1, 2) ? "heads" : "tails");
            return std::make_unique<trial::Scene>();
          },
      .sometimes = {{"coin.thrown", 100}, {"heads"}, {"tails", 90}, {"edge"}}};
  const std::vector<std::string> missed = trial::sweep(coin, {.last = 40}).missed;
  ASSERT_EQ(missed.size(), 2u);
  EXPECT_TRUE(missed[0].starts_with("\"tails\" in ")) << missed[0];
  EXPECT_EQ(missed[1], "\"edge\" in 0 of 40 seeds, expected 1");
  EXPECT_FALSE(trial::holds(coin, 1, 40));
}

TEST(Sweep, FailuresOfOneCauseAreOneFinding) {
  const trial::Swept swept = sweep(Bug::sells_again, 40);
  ASSERT_EQ(swept.findings.size(), 1u);
  const trial::Finding& finding = swept.findings.front();
  EXPECT_EQ(finding.cause.kind, Kind::safety_violated);
  EXPECT_EQ(finding.cause.property, "everybody buys once");
  EXPECT_GT(finding.seeds, 1u);
  EXPECT_EQ(finding.traces.size(), trial::kTracesMax);
}

TEST(Sweep, AProcessThatEndsByItselfIsAFinding) {
  const trial::Swept swept = sweep(Bug::dies, 3);
  ASSERT_EQ(swept.findings.size(), 1u);
  EXPECT_EQ(swept.findings.front().cause.kind, Kind::aborted);
  EXPECT_NE(swept.findings.front().message.find("no change"), std::string::npos)
      << swept.findings.front().message;
}

TEST(Sweep, ACrashEndsOnlyItsOwnSeed) {
  const trial::Swept swept = sweep(Bug::crashes, 3);
  EXPECT_EQ(swept.seeds, 3u);
  ASSERT_EQ(swept.findings.size(), 1u);
  EXPECT_EQ(swept.findings.front().cause.kind, Kind::crashed);
}

TEST(Sweep, TwoRunsThatDifferAreAFindingThatNamesTheEvent) {
  if (support::kSanitized) {
    GTEST_SKIP() << "another allocator";
  }
  const trial::Swept swept = sweep(Bug::by_address, 3, 100);
  ASSERT_EQ(swept.findings.size(), 1u);
  EXPECT_EQ(swept.findings.front().cause.kind, Kind::non_determinism);
  EXPECT_NE(swept.findings.front().message.find("shop, event of a service"), std::string::npos)
      << swept.findings.front().message;
}

TEST(Holds, SaysWhatLedToAFailure) {
  EXPECT_TRUE(trial::holds(shop(Bug::none), 1, 3));
  const testing::AssertionResult result = trial::holds(shop(Bug::spoils), 1, 2);
  EXPECT_FALSE(result);
  EXPECT_NE(std::string(result.message()).find("the goods are spoilt"), std::string::npos)
      << result.message();
}

}  // namespace
}  // namespace trial_test
