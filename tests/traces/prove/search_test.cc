// The exhaustive search, on models whose states can be counted by hand.
#include "traces/exhaustive/search.h"
#include "tests/support/directories.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <stdexcept>

#include "tests/traces/program.h"

namespace exhaustive {
namespace {

// Counters that each go from 0 up to `top`, one step at a time.
struct Counters : Model {
  Counters(std::size_t count, char highest) : counters(count), top(highest) {}

  std::string first() override { return std::string(counters, 0); }
  void expand(std::string_view state, Successors& next) override {
    for (std::size_t i = 0; i < counters; ++i) {
      std::string after(state);
      after[i] = std::min(top, static_cast<char>(after[i] + 1));
      next.add(after, "up " + std::to_string(i), state != lucky);
    }
    notes.put("sum " + std::to_string(state.front() + state.back()));
    if (state == throws) {
      throw std::logic_error("not this one");
    }
  }
  std::optional<Failure> check(std::string_view state) override {
    return is_wrong && is_wrong(state) ? std::optional(Failure{"P", "wrong"}) : std::nullopt;
  }
  std::optional<Failure> unfinished(std::string_view state) override {
    return state == std::string(counters, top) ? std::nullopt : std::optional(Failure{"L", "low"});
  }
  void normalise(std::string& state) override {
    if (is_symmetric) {
      std::ranges::sort(state);
    }
  }

  std::size_t counters;
  char top;
  bool is_symmetric = false;
  std::function<bool(std::string_view)> is_wrong;
  std::string lucky;  // no event of this state is dependable
  std::string throws;
};

std::vector<std::string> events_of(const Result& result) {
  std::vector<std::string> names;
  names.reserve(result.path.size());
  for (const Step& step : result.path) {
    names.push_back(step.event.name);
  }
  return names;
}

TEST(Exhaustive, CountsEveryStateOnceWithAnyNumberOfJobs) {
  for (const std::size_t jobs : {1U, 3U}) {
    Counters model(4, 19);
    const Result result = search(model, {jobs});
    EXPECT_TRUE(result.is_complete);
    EXPECT_EQ(result.counts.states, 20U * 20 * 20 * 20);
    EXPECT_EQ(result.counts.transitions, 4U * 19 * 20 * 20 * 20);
    EXPECT_EQ(result.counts.depth, 4U * 19);
    EXPECT_EQ(model.notes.all().size(), 39U);
  }
}

TEST(Exhaustive, SymmetricStatesCountOnceAndAPathKeepsItsNames) {
  Counters model(3, 4);
  model.is_symmetric = true;
  EXPECT_EQ(search(model).counts.states, 35U);
  model.is_wrong = [](std::string_view state) { return std::ranges::max(state) == 3; };
  EXPECT_EQ(events_of(search(model)), std::vector<std::string>(3, "up 0"));
}

TEST(Exhaustive, TheCounterexampleIsShortestAndTheSameWithAnyNumberOfJobs) {
  Counters model(3, 60);
  model.is_wrong = [](std::string_view state) { return state[0] * state[1] * state[2] >= 27'000; };
  const Result alone = search(model, {1});
  ASSERT_TRUE(alone.failure);
  EXPECT_FALSE(alone.is_complete);
  EXPECT_EQ(alone.path.size(), 90U);
  const Result together = search(model, {3});
  EXPECT_EQ(events_of(together), events_of(alone));
  EXPECT_EQ(together.counts.states, alone.counts.states);
  EXPECT_TRUE(follow(model, events_of(alone)).failure);
}

TEST(Exhaustive, AGoalThatOnlyLuckLeadsToIsNotReached) {
  Counters model(2, 3);
  model.lucky = std::string{2, 0};
  const Result result = search(model);
  EXPECT_EQ(result.failure.value_or(Failure()).kind, Failure::Kind::liveness);
  EXPECT_EQ(events_of(result), std::vector<std::string>(2, "up 0"));
  EXPECT_TRUE(follow(model, {"up 0", "up 0"}).failure);
  EXPECT_FALSE(follow(model, {"up 0", "up 1"}).failure);
}

TEST(Exhaustive, ASearchThatIsEndedSaysHowDeepItHasChecked) {
  Counters model(2, 50);
  const Result result =
      search(model, {1, [](const Counts& counts) { return counts.checked < 10; }});
  EXPECT_FALSE(result.is_complete);
  EXPECT_FALSE(result.failure);
  EXPECT_EQ(result.counts.depth, 2U) << "it was ended in the level of 4 states after 1, 2 and 3";
}

TEST(Exhaustive, FollowingStopsAtAnEventThatCannotHappen) {
  Counters model(2, 3);
  EXPECT_EQ(follow(model, {"up 0", "down 0", "up 1"}).path.size(), 1U);
}

TEST(Exhaustive, AModelThatThrowsEndsTheSearch) {
  Counters model(2, 3);
  model.throws = std::string{1, 1};
  EXPECT_THROW(search(model, {2}), std::runtime_error);
}

TEST(Exhaustive, TheExampleSellsASeatTwiceUnlessItLooksAgain) {
  const cli_test::Ended plain = cli_test::run_program(support::build_directory() + "/seat", {});
  EXPECT_EQ(plain.code, 1);
  EXPECT_TRUE(
      plain.out.starts_with("1 clerk 1 sees a free seat\n2 clerk 2 sees a free seat\n"
                            "3 clerk 1 sells it\n4 clerk 2 sells it\nit is sold twice"))
      << plain.out;
  EXPECT_EQ(cli_test::run_program(support::build_directory() + "/seat", {"checked"}).code, 0);
}

}  // namespace
}  // namespace exhaustive
