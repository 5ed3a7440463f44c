// A trial's own words, tables and simpler steps.
#include <gtest/gtest.h>

#include <boost/asio/post.hpp>

#include "simnet/executor.h"
#include "system/probe/invariant.h"
#include "traces/trial/findings.h"
#include "traces/trial/play.h"
#include "traces/view/page.h"

namespace trial_test {
namespace {

class Lift : public trial::Scene {
 public:
  explicit Lift(trial::Run& run)
      : run_(run),
        host_(run.add(
            {.name = "lift", .program = [](simnet::Host&) { return std::shared_ptr<void>(); }})) {}

  void act(const trial::Step& step) override {
    const int kilograms = step.with.at("kilograms");
    if (step.what == "jump") {
      boost::asio::post(host_.executor(),
                        [kilograms] { invariant(kilograms < 100, "the cable holds"); });
      return;
    }
    run_.happened(host_, "lift.loaded", step.with);
    if (kilograms > 100) {
      run_.violated("the load is safe", "it carries too much");
    }
  }

 private:
  trial::Run& run_;
  simnet::Host& host_;
};

std::vector<story::Table> loads_of(const story::Story& story) {
  story::Table table{"Loads", {"kilograms"}};
  for (const story::Event& event : story.events) {
    table.rows.push_back({event.at_us, "load", {member_of(event, "kilograms")}});
  }
  return {table};
}

trial::Trial lift(const std::string& what) {
  return {.name = "lift",
          .begin = [](trial::Run& run) { return std::make_unique<Lift>(run); },
          .steps =
              [what](simnet::Random&) {
                return std::vector<trial::Step>{{5000, what, {{"kilograms", 1000}}}};
              },
          .kinds = std::vector<faults::Kind>(),
          .simpler =
              [](trial::Step step) {
                step.with["kilograms"] = step.with["kilograms"].get<int>() / 2;
                return std::vector{step};
              },
          .narration = {.describe =
                            [](const story::Event& event) {
                              return "takes " + member_of(event, "kilograms") + " kg";
                            },
                        .headline = [](std::string_view) { return "The lift is overloaded"; },
                        .tables = loads_of}};
}

TEST(Hooks, AFailureIsSimplifiedAndToldInTheTrialsWords) {
  const trial::Trial trial = lift("enter");
  const auto small =
      trial::make_small(trial, trial::play(trial, {}).trace, 600, 1, [] { return false; });
  ASSERT_TRUE(small);
  const std::string text =
      trial::explain(trial, small.value_or(trial::Smaller()).trace, 100, false);
  EXPECT_NE(text.find("The lift is overloaded"), std::string::npos) << text;
  EXPECT_NE(text.find("takes 125 kg"), std::string::npos) << text;
}

TEST(Hooks, TheTimelineHasTheTrialsTableAndWords) {
  const story::Story story =
      trial::play(lift("enter"), {.tells = true}).story.value_or(story::Story());
  const auto data = faults::Json::parse(view::page_data(story));
  const auto text = [&](const faults::Json& place) {
    return data.at("texts").at(place.get<std::size_t>());
  };
  const faults::Json& table = data.at("tables").at(0);
  EXPECT_EQ(table.at("title"), "Loads");
  EXPECT_EQ(table.at("rows").at(0).at(0), 5'000'000);
  EXPECT_EQ(text(table.at("rows").at(0).at(2).at(0)), "1000");
  EXPECT_EQ(text(data.at("events").at("words").at(0)), "takes 1000 kg");
  EXPECT_EQ(data.at("violations").at(0).at("headline"), "The lift is overloaded");
}

TEST(Hooks, ABrokenInvariantIsAFindingWithItsTextAndPlace) {
  const traces::Verdict verdict = trial::play(lift("jump"), {}).trace.verdict;
  EXPECT_EQ(verdict.outcome, traces::Outcome::aborted);
  EXPECT_NE(verdict.message.find("invariant broken at tests/traces/trial/hooks_test.cc:"),
            std::string::npos)
      << verdict.message;
  EXPECT_TRUE(verdict.message.ends_with(": the cable holds")) << verdict.message;
}

}  // namespace
}  // namespace trial_test
