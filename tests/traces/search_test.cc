// The search on the lottery.
#include <gtest/gtest.h>

#include <algorithm>
#include <fstream>
#include <sstream>

#include "properties/engine/processes/machine.h"
#include "properties/engine/runs/queue.h"
#include "tests/traces/program.h"
#include "traces/lottery/lottery_system.h"

namespace cli_test {
namespace {

fuzz::Result result_in_worker(const char* scenario, const fuzz::Task& task) {
  const auto lottery = cli::lottery_system(drawproof())->select({.scenarios = {scenario}});
  runs::Queue queue(
      *lottery, {.jobs = 1, .hang_after_us = 600'000'000, .repeats = {.restart_program = true}});
  std::optional<runs::Recipe> next = task;
  fuzz::Result result;
  queue.run([&] { return std::exchange(next, std::nullopt); },
            [&](const runs::Run& run) {
              EXPECT_TRUE(failures_of(run.done).empty()) << failures_of(run.done).at(0).message;
              result = run.done.first.result.value_or(result);
              return true;
            });
  return result;
}

TEST(LotterySearch, AForkIsTheRunOfItsBranchFromTheStart) {
  for (const char* const scenario : {"quick", "mixed"}) {
    fuzz::Task task{.seed = 1, .branch = {{5000, 11, true, true}}, .coverage_from_ms = 0};
    task.forks = {{20'000, 12, false, true}, {20'000, 13}, {41'500, 14, true, true}};
    const fuzz::Result forked = result_in_worker(scenario, task);
    ASSERT_EQ(forked.forks.size(), task.forks.size());
    EXPECT_NE(forked.forks[0].digest, forked.forks[1].digest);
    for (std::size_t i = 0; i < task.forks.size(); ++i) {
      const fuzz::Result whole =
          result_in_worker(scenario, {.seed = 1,
                                      .branch = {task.branch[0], task.forks[i]},
                                      .coverage_from_ms = task.forks[i].at_ms});
      EXPECT_EQ(forked.forks[i].digest, whole.digest) << scenario << " " << i;
      EXPECT_EQ(forked.forks[i].features, whole.features) << scenario << " " << i;
    }
  }
}

TEST(LotterySearch, AShortForkEndsEarly) {
  const fuzz::Result forked = result_in_worker(
      "quick", {.seed = 1, .coverage_from_ms = 0, .forks = {{10'000, 1}}, .forks_last_ms = 3000});
  ASSERT_EQ(forked.forks.size(), 1U);
  EXPECT_EQ(forked.forks[0].outcome, traces::Outcome::interrupted);
  ASSERT_FALSE(forked.forks[0].features.empty());
  EXPECT_GE(forked.forks[0].features.front().at_ms, 10'000);
  EXPECT_LE(forked.forks[0].features.back().at_ms, 13'000);
}

TEST(LotterySearch, CoverageHasAllKindsOfFeaturesAndChangesNoDigest) {
  const fuzz::Result covered = result_in_worker("quick", {.seed = 2, .coverage_from_ms = 0});
  EXPECT_EQ(covered.digest, result_in_worker("quick", {.seed = 2}).digest);
  using enum fuzz::Feature::Kind;
  for (const fuzz::Feature::Kind kind : {probe, pair, state}) {
    EXPECT_GT(std::ranges::count(covered.features, kind, &fuzz::Feature::kind), 20);
  }
}

TEST(LotterySearch, IsTheDefaultUnlessSeedsAreNamedAndTheReportShowsItsCoverage) {
  const Folder folder;
  const auto states_after = [&](const char* db, std::vector<std::string> words) {
    words.insert(words.begin(), {"fuzz", "--scenario", "tiny", "--jobs", "1", "--json", "--db",
                                 folder.file(db), "--findings", folder.file("findings")});
    const Ended ended = run_drawproof(words);
    EXPECT_EQ(ended.code, 0) << ended.err;
    return faults::Json::parse(ended.out).at("search").at("states").get<int>();
  };
  EXPECT_EQ(states_after("runs.db", {"--runs", "1"}), 0);
  EXPECT_EQ(states_after("base.db", {"--time", "500ms", "--seed-base", "1"}), 0);
  EXPECT_EQ(states_after("base.db", {"--time", "500ms", "--resume"}), 0);
  EXPECT_GT(states_after("time.db", {"--time", "1s"}), 0);
  const Ended resumed = run_drawproof({"fuzz", "--resume", "--time", "1ms", "--db",
                                       folder.file("time.db"), "--findings", folder.file("f")});
  EXPECT_NE(resumed.out.find("time.db  --search guided\n"), std::string::npos) << resumed.out;
  run_drawproof({"report", folder.file("time.db"), "-o", folder.file("page.html")});
  std::ostringstream page;
  page << std::ifstream(folder.file("page.html")).rdbuf();
  EXPECT_NE(page.str().find(" abstract states</figcaption><svg"), std::string::npos);
  const std::size_t missed = page.str().find("Never reached");
  EXPECT_NE(page.str().find("<code>bank_api.gateway_failed</code>", missed), std::string::npos);
  EXPECT_EQ(page.str().find("<code>command.hold</code>", missed), std::string::npos);
}

TEST(LotterySearch, ABranchIsRepeatedInAnotherProgram) {
  const Folder folder;
  const Ended ended = run_drawproof({"fuzz", "--scenario", "tiny", "--search", "branches", "--runs",
                                     "8", "--seed-base", "1", "--repeat", "100", "--jobs", "1",
                                     "--db", folder.file("c.db"), "--findings", folder.file("f")});
  EXPECT_EQ(ended.code, 0) << ended.out;
  EXPECT_NE(ended.out.find("\nBranches "), std::string::npos) << ended.out;
  EXPECT_EQ(after(ended.out, "Repeated       "), "8");
}

TEST(LotterySearch, BadOptionsAreRefused) {
  expect_refused({"fuzz", "--search", "deep"},
                 "--search: expected aimed, guided, branches or seeds, got \"deep\"");
  expect_refused({"load", "--pause", "1ms"}, "--pause: expected at least 100ms, got \"1ms\"");
}

}  // namespace
}  // namespace cli_test
