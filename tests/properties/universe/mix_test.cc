#include "properties/lottery/universe/mix/mix.h"

#include <gtest/gtest.h>

#include "properties/lottery/universe/shipped_scenarios.h"

namespace properties {
namespace {

Scenario scenario_in(const std::string& text) {
  return scenario_from_json(faults::parse_json(text, "mine.json"), "mine.json");
}

TEST(Mix, DrawsEveryCombinationOfFeaturesAndEveryThreshold) {
  const Scenario mixed = load_scenario("mixed");
  std::set<std::vector<bool>> combinations;
  std::set<std::string> small;
  for (std::uint64_t seed = 1; seed <= 1000; ++seed) {
    const Scenario one = scenario_of_seed(mixed, seed);
    ASSERT_FALSE(one.is_mixed);
    combinations.insert({one.size.payments, one.has_limits, one.archive_after_s > 0,
                         one.players > 0, one.draws > 1});
    for (const auto& [name, value] : one.thresholds) {
      small.insert(name);
    }
  }
  EXPECT_EQ(combinations.size(), 32U);
  EXPECT_EQ(small.size(), probe::thresholds().size());
}

TEST(Mix, SomePausesOutlastTheLongestTimeLimit) {
  const Scenario mixed = load_scenario("mixed");
  std::int64_t longest_ms = 0;
  for (std::uint64_t seed = 1; seed <= 1000; ++seed) {
    const Scenario one = scenario_of_seed(mixed, seed);
    for (const faults::Fault& fault : one.faults) {
      if (fault.kind == faults::Kind::pause) {
        EXPECT_LE(fault.at_ms + fault.for_ms, one.duration_s * 1000) << seed;
        longest_ms = std::max(longest_ms, fault.for_ms);
      }
    }
  }
  EXPECT_GT(longest_ms, 300'000);
}

TEST(Mix, KeepsWhatTheScenarioHas) {
  const Scenario mixed = scenario_in(
      R"({"like": "mixed", "provider": true, "players": 1, "holders": 3, "thresholds": {"archive.marks": 7}})");
  for (std::uint64_t seed = 1; seed <= 50; ++seed) {
    const Scenario one = scenario_of_seed(mixed, seed);
    EXPECT_TRUE(one.size.payments);
    EXPECT_EQ(one.holders, 3);
    EXPECT_EQ(one.thresholds.at("archive.marks"), 7);
  }
}

TEST(Mix, AnyShippedScenarioCanBeMixed) {
  for (const auto& [name, text] : shipped_scenarios()) {
    const Scenario mixed = scenario_in(R"({"mixed": true, "like": ")" + name + "\"}");
    for (std::uint64_t seed = 1; seed <= 20; ++seed) {
      EXPECT_NO_THROW(scenario_of_seed(mixed, seed)) << name << " " << seed;
    }
  }
}

TEST(ScenarioThresholds, MistakesAreNamed) {
  for (const std::string given :
       {R"("archive.marks": 0)", R"("archive.marks": 31)", R"("archive.mark": 1)"}) {
    try {
      scenario_in(R"({"like": "quick", "thresholds": {)" + given + "}}");
      ADD_FAILURE() << given;
    } catch (const faults::InputError& error) {
      const std::string what = error.what();
      EXPECT_TRUE(what.starts_with("mine.json: thresholds") &&
                  what.find("archive.marks") != std::string::npos)
          << what;
    }
  }
}

}  // namespace
}  // namespace properties
