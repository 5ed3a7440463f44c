// The scenario `outcomes`, in which only the properties about money and tickets judge.
#include <gtest/gtest.h>

#include "properties/lottery/oracle.h"
#include "traces/lottery/aim/scenes.h"
#include "traces/lottery/run_options.h"
#include "traces/lottery/trace_of.h"

namespace outcomes_test {
namespace {

cli::Recipe recipe_in(const std::string& scenario) {
  cli::RunOptions options;
  options.scenario = properties::load_scenario(scenario);
  return options.recipe(3);
}

TEST(Outcomes, AreTheOnlyPropertiesThatRecordAViolation) {
  properties::Oracle oracle;
  oracle.judge_outcomes_only();
  for (const auto& property : oracle.properties()) {
    property->violated({}, std::string("it is wrong"));
  }
  for (const char* const id : {"S1", "S3", "S31", "L1"}) {
    EXPECT_FALSE(oracle.property(id).holds()) << id;
  }
  for (const char* const id : {"S5", "S7", "S60", "S76", "S85"}) {
    EXPECT_TRUE(oracle.property(id).holds()) << id;
  }
}

TEST(Outcomes, JudgeTheSameRunAsMixedAndItsTraceSaysSo) {
  const cli::Recipe recipe = recipe_in("outcomes");
  const properties::Report report = cli::play(recipe).report;
  EXPECT_EQ(report.digest, cli::play(recipe_in("mixed")).report.digest);
  for (const properties::PropertyResult& it : report.properties) {
    EXPECT_TRUE(!it.applies || properties::find_property(it.id)->is_about_outcomes()) << it.id;
  }
  EXPECT_TRUE(cli::trace_of(recipe, report).scenario.value("outcomes_only", false));
}

TEST(Outcomes, AlsoJudgeTheScenes) {
  const std::vector<properties::Scenario> scenes =
      cli::scenes_of(properties::load_scenario("outcomes"));
  EXPECT_EQ(scenes.size(), cli::scenes_of(properties::load_scenario("mixed")).size());
  EXPECT_TRUE(std::ranges::all_of(scenes, &properties::Scenario::judges_outcomes_only));
}

}  // namespace
}  // namespace outcomes_test
