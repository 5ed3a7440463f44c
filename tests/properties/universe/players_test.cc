// Universes in which players use the pages of the website.
#include <gtest/gtest.h>

#include <string>

#include "properties/lottery/universe/universe.h"
#include "system/lottery/protocol/player_events.h"

namespace properties {
namespace {

class PagesRead final : public Watcher {
 public:
  void on_event(simnet::Time /*at*/, const std::string& /*host*/,
                const env::EventRef& event) override {
    if (const auto* read = event.as<lottery::PlayerRead>()) {
      text_ += read->text;
    }
  }
  void on_fault(simnet::Time /*at*/, const faults::Fault& /*fault*/, bool /*strikes*/) override {}

  bool have_said(const std::string& words) const { return text_.find(words) != std::string::npos; }

 private:
  std::string text_;
};

TEST(Players, WhoWantsSeveralTicketsIsToldThatHeIsInLine) {
  Scenario scenario = load_scenario("busy_site");
  scenario.admissions = 4;
  scenario.users = 2;
  PagesRead pages;
  Universe universe(scenario, 1, {}, draw_workload(scenario, 1));
  universe.watch(pages);
  EXPECT_EQ(universe.run({}).verdict, Verdict::holds);
  EXPECT_TRUE(pages.have_said("Alert: Many want tickets now. You are in line; please press again"));
  EXPECT_TRUE(pages.have_said("Bought "));
}

TEST(Players, AreRefusedWhereTheWebsiteCouldNotSell) {
  for (
      const char* change :
      {R"({"price": 0})", R"({"provider": true, "provider_from_s": 5})", R"({"draws_apart_s": 10})",
       R"({"closes_at_s": 7, "draws_apart_s": 7, "rush_s": 7})",
       R"({"game": {"kind": "numbered", "tiers": [{"match": "last", "figure": 1, "amount": 9}]}})"}) {
    faults::Json json = to_json(load_scenario("busy_site"));
    json.update(faults::Json::parse(change));
    try {
      scenario_from_json(json, "mine.json");
      ADD_FAILURE() << change;
    } catch (const faults::InputError& error) {
      EXPECT_TRUE(std::string(error.what()).starts_with("mine.json: players: ")) << error.what();
    }
  }
}

}  // namespace
}  // namespace properties
