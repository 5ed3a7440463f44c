#include "properties/lottery/universe/scenario.h"

#include <gtest/gtest.h>

#include <algorithm>

#include "properties/lottery/universe/universe.h"
#include "properties/lottery/universe/workload.h"

namespace properties {
namespace {

Scenario with_apps(std::int64_t apps) {
  Scenario scenario = load_scenario("quick");
  scenario.size.apps = apps;
  return scenario;
}

// A bridge that is the only host on one side leaves nobody to cut off: then there is no fault.
std::vector<faults::Fault> without_bridges(faults::Plan plan) {
  std::erase_if(plan.faults,
                [](const faults::Fault& fault) { return fault.kind == faults::Kind::bridge; });
  return plan.faults;
}

std::vector<std::string> without(std::vector<std::string> hosts, const std::string& host) {
  std::erase(hosts, host);
  return hosts;
}

// The swarm strikes exactly the servers that the universe starts.
TEST(Scenario, EveryServerOfTheUniverseIsATarget) {
  const Scenario scenario = with_apps(3);
  const Universe universe(scenario, 1, {}, {});
  const std::set<std::string> hosts = scenario.hosts();
  const std::vector<std::string> started = universe.host_names();
  EXPECT_EQ(std::set<std::string>(started.begin(), started.end()), hosts);
  const faults::SwarmTargets targets = scenario.swarm_targets();
  EXPECT_EQ(targets.servers.size() + targets.clients.size() + scenario.curious_hosts().size(),
            hosts.size());
  for (const std::string& server : targets.servers) {
    EXPECT_TRUE(hosts.contains(server)) << server;
  }
}

TEST(Scenario, AServerMoreLeavesUsersAndFaultsOfTheOthersAsTheyWere) {
  const Scenario two = with_apps(2);
  const Scenario three = with_apps(3);
  for (std::uint64_t seed = 1; seed <= 20; ++seed) {
    EXPECT_EQ(draw_workload(two, seed), draw_workload(three, seed));
    const std::vector<faults::Fault> before = without_bridges(draw_plan(two, seed));
    const std::vector<faults::Fault> after = without_bridges(draw_plan(three, seed));
    ASSERT_EQ(before.size(), after.size());
    for (std::size_t i = 0; i < before.size(); ++i) {
      EXPECT_EQ(before[i].kind, after[i].kind);
      EXPECT_EQ(before[i].at_ms, after[i].at_ms);
      EXPECT_EQ(before[i].for_ms, after[i].for_ms);
      const std::vector<std::string> struck = without(after[i].hosts, "app-3");
      if (struck == after[i].hosts) {  // the new server took nobody's place
        EXPECT_EQ(before[i].value, after[i].value);
        EXPECT_EQ(before[i].name, after[i].name);
        EXPECT_EQ(struck, before[i].hosts);
        EXPECT_EQ(without(after[i].peers, "app-3"), before[i].peers);
      }
    }
  }
}

// Each number of a scenario, alone, at the values where readers have their limits.
TEST(Scenario, WhatItDrawsIsReadBackFromATrace) {
  Scenario small = load_scenario("quick");
  small.users = 2;
  small.moods = {{"bank", "bank.settlement_lag_ms", 1}};
  const faults::Json usual = to_json(small);
  const faults::Json members = usual.flatten();
  std::size_t accepted = 0;
  for (const auto& [pointer, before] : members.items()) {
    for (const std::int64_t value : {0, 1, 86'400, 86'400'000, 86'400'001}) {
      if (!before.is_number() || (pointer == "/phones" && value > 1)) {  // many hosts take long
        continue;
      }
      faults::Json json = usual;
      json[faults::Json::json_pointer(pointer)] = value;
      Scenario scenario;
      try {
        scenario = scenario_from_json(json, "s");
      } catch (const faults::InputError&) {
        continue;
      }
      ++accepted;
      EXPECT_NO_THROW({
        const Scenario read = scenario_from_json(to_json(scenario), "s");
        faults::plan_from_json(to_json(draw_plan(scenario, 1)), "plan", read.plan_names());
        workload_from_json(to_json(draw_workload(scenario, 1)), "workload", read);
      }) << pointer << " " << value;
    }
  }
  EXPECT_GT(accepted, 50U);
}

TEST(Scenario, SizesAreReadBackAndBadOnesRefused) {
  Scenario scenario = with_apps(4);
  scenario.size.regions = 2;
  scenario.size.edges = 3;
  EXPECT_EQ(to_json(scenario_from_json(to_json(scenario), "s")), to_json(scenario));
  faults::Json even = to_json(scenario);
  even["voters"] = 4;
  EXPECT_THROW(scenario_from_json(even, "s"), faults::InputError);
}

}  // namespace
}  // namespace properties
