// shrink() as a caller of release 0.2.0 uses it: without a simplifier. That release passes these
// tests too.
#include <gtest/gtest.h>

#include <memory>
#include <utility>

#include "traces/shrink/shrink.h"

namespace shrink_released_test {
namespace {

using faults::Json;
using Predicate = bool (*)(const Json& recipe);

constexpr std::int64_t kFailure_us = 9'500'000;

class Known : public traces::Attempt {
 public:
  explicit Known(traces::Tried tried) : tried_(tried) {}
  traces::Tried wait() override { return tried_; }

 private:
  traces::Tried tried_;
};

Json shrunk(const char* workload, Predicate fails) {
  Json recipe = Json::parse(R"({"seed": 1, "plan": {"faults": []}, "tape": [],
      "scenario": {"duration_s": 60, "closes_at_s": 50, "rush_s": 20, "capacity": 8}})");
  recipe["workload"] = Json::parse(workload);
  traces::ShrinkOptions options;
  options.stop = [] { return false; };
  options.start = [fails](const Json& tried) -> std::unique_ptr<traces::Attempt> {
    const Json& scenario = tried.at("scenario");
    const bool is_valid = scenario.at("closes_at_s") <= scenario.at("duration_s");
    const bool lasts = scenario.at("duration_s") >= 10;
    return std::make_unique<Known>(
        traces::Tried{is_valid && lasts && fails(tried), is_valid, kFailure_us});
  };
  return traces::shrink(recipe, kFailure_us, options).recipe;
}

TEST(ShrinkWithoutASimplifier, SimplifiesIntentsAndTheScenario) {
  const Json small = shrunk(
      R"({"users": [{"user": "ada", "arrives_ms": 5, "collects": true, "intents": [
           {"intent": 1, "tickets": 9, "think_ms": 70, "draw": 2,
            "tries": [{"act": "cancel"}, {"declined": true, "think_ms": 30}]}]}]})",
      [](const Json& recipe) {
        const std::string text = recipe.dump();
        return traces::size_of(recipe).tickets >= 2 && text.find("declined") != std::string::npos;
      });
  EXPECT_EQ(small.at("workload").dump(),
            R"({"users":[{"user":"ada","arrives_ms":5,"intents":[)"
            R"({"intent":1,"tickets":2,"tries":[{"declined":true}]}]}]})");
  EXPECT_EQ(small.at("scenario").dump(),
            R"({"duration_s":10,"closes_at_s":10,"rush_s":10,"capacity":1})");
}

TEST(ShrinkWithoutASimplifier, KeepsAShortageWhileItRemovesIntents) {
  const Json small = shrunk(
      R"({"users": [{"user": "ada", "intents": [
           {"intent": 1}, {"intent": 2}, {"intent": 3}, {"intent": 4}, {"intent": 5}, {"intent": 6},
           {"intent": 7}, {"intent": 8}, {"intent": 9}, {"intent": 10}, {"intent": 11},
           {"intent": 12}, {"intent": 13}, {"intent": 14}, {"intent": 15}, {"intent": 16}]}]})",
      [](const Json& recipe) {
        const traces::RecipeSize size = traces::size_of(recipe);
        return std::cmp_equal(size.tickets, 2 * size.capacity);
      });
  EXPECT_EQ(traces::size_of(small).intents, 2U);
}

TEST(ShrinkWithoutASimplifier, LeavesTheMembersOfStepsAlone) {
  const Json small =
      shrunk(R"({"steps": [{"at_ms": 1, "intent": 1, "tickets": 4}]})",
             [](const Json& recipe) { return !recipe.at("workload").at("steps").empty(); });
  EXPECT_EQ(small.at("workload").dump(), R"({"steps":[{"at_ms":1,"intent":1,"tickets":4}]})");
}

}  // namespace
}  // namespace shrink_released_test
