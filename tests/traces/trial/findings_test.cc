// A failure becomes a trace that can be run again, made small, explained and drawn.
#include "traces/trial/findings.h"

#include <gtest/gtest.h>

#include "tests/traces/trial/shop.h"
#include "traces/trial/play.h"
#include "traces/trial/recipe.h"
#include "traces/trial/sweep.h"
#include "properties/engine/trace/writer.h"

namespace trial_test {
namespace {

bool never() { return false; }

traces::Trace parsed(const trial::Trial& trial, const std::string& text) {
  return traces::trace_from_json(faults::parse_json(text, "t.json"), "t.json",
                                 trial::scenario_reader(trial));
}

traces::Trace first_failure(const trial::Trial& trial) {
  const trial::Swept swept = trial::sweep(trial, {.last = 40, .repeat_percent = 0});
  EXPECT_EQ(swept.findings.size(), 1u);
  return parsed(trial, swept.findings.at(0).traces.at(0));
}

TEST(Findings, ATraceGivesTheSameRunAgain) {
  const trial::Trial trial = shop(Bug::sells_again);
  const traces::Trace trace = first_failure(trial);
  const traces::Trace again = trial::play(trial, {.recipe = &trace}).trace;
  EXPECT_EQ(again.verdict, trace.verdict);
  EXPECT_EQ(traces::to_text(again), traces::to_text(trace));
}

TEST(Findings, WatchingChangesNothing) {
  const trial::Trial trial = shop(Bug::sells_again);
  EXPECT_EQ(trial::play(trial, {.seed = 5, .tells = true}).trace.verdict.digest,
            trial::play(trial, {.seed = 5}).trace.verdict.digest);
}

TEST(Findings, AFewFaultsAndOneStepAreEnough) {
  const trial::Trial trial = shop(Bug::sells_again);
  const auto small = trial::make_small(trial, first_failure(trial), 600, 2, never);
  ASSERT_TRUE(small);
  const std::string text = trial::explain(trial, small->trace, 100, false);
  EXPECT_LE(small->trace.plan.faults.size(), 3u) << text;
  EXPECT_EQ(small->trace.workload.at("steps").size(), 1u);
  EXPECT_NE(text.find("has bought twice"), std::string::npos) << text;
  EXPECT_NE(text.find("FAULT"), std::string::npos) << text;
  EXPECT_NE(text.find("sells 1 to customer-"), std::string::npos) << text;
}

TEST(Findings, ForksFindTheSameFaults) {
  trial::Trial trial = shop(Bug::sells_again);
  const traces::Trace whole = first_failure(trial);
  const traces::Trace replayed = trial::with_needed_faults(trial, whole);
  EXPECT_LT(replayed.plan.faults.size(), whole.plan.faults.size());
  trial.may_fork = true;
  EXPECT_EQ(trial::with_needed_faults(trial, whole), replayed);
}

TEST(Findings, WhatNeedsNoFaultKeepsNone) {
  const trial::Trial trial = shop(Bug::spoils);
  const auto small = trial::make_small(trial, trial::play(trial, {.seed = 1}).trace, 60, 2, never);
  ASSERT_TRUE(small);
  EXPECT_TRUE(small->trace.plan.faults.empty());
  ASSERT_EQ(small->trace.workload.at("steps").size(), 1u);
  EXPECT_EQ(small->trace.workload.at("steps").at(0).at("what"), "spoil");
}

TEST(Findings, ATraceThatHoldsIsNotMadeSmall) {
  const trial::Trial trial = shop(Bug::none);
  traces::Trace trace = trial::play(trial, {.seed = 1}).trace;
  trace.verdict.outcome = traces::Outcome::safety_violated;
  trace.verdict.property = "everybody buys once";
  EXPECT_FALSE(trial::make_small(trial, trace, 10, 1, never));
}

TEST(Findings, ThePageHasTheRun) {
  const trial::Trial trial = shop(Bug::spoils);
  const std::string page =
      trial::page(trial, trial::play(trial, {.seed = 1}).trace, "shop replay x.json");
  EXPECT_NE(page.find("goods stay fresh in shop, seed 1"), std::string::npos);
}

std::string refused(const trial::Trial& trial, const faults::Json& json) {
  try {
    parsed(trial, json.dump());
  } catch (const faults::InputError& error) {
    return error.what();
  }
  return "accepted";
}

TEST(Findings, TracesOfOthersAreRefused) {
  const trial::Trial trial = shop(Bug::none);
  const faults::Json good = traces::to_json(trial::play(trial, {.seed = 1}).trace);
  EXPECT_EQ(refused(trial, good), "accepted");

  faults::Json other = good;
  other["scenario"]["name"] = "bakery";
  EXPECT_NE(refused(trial, other).find("scenario.name: expected \"shop\""), std::string::npos)
      << refused(trial, other);

  faults::Json nobody = good;
  nobody["plan"]["faults"] = {{{"kind", "crash"}, {"at_ms", 1}, {"for_ms", 1}, {"hosts", {"x"}}}};
  EXPECT_NE(refused(trial, nobody).find("there is no host \"x\""), std::string::npos)
      << refused(trial, nobody);

  faults::Json misspelt = good;
  misspelt["workload"]["steps"][0]["wat"] = "buy";
  EXPECT_NE(refused(trial, misspelt).find("steps[0]"), std::string::npos)
      << refused(trial, misspelt);
}

}  // namespace
}  // namespace trial_test
