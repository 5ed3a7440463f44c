// The lottery under each kind of fault alone: what the atlas says it must survive, it
// does, and what it need not survive does harm, so that neither side of the atlas is idle.
#include <gtest/gtest.h>

#include "properties/lottery/universe/universe.h"

namespace properties {
namespace {

using faults::Fault;
using faults::Kind;

Scenario small() {
  Scenario scenario = load_scenario("quick");
  scenario.users = 8;
  scenario.capacity = 12;
  return scenario;
}

Report run(const Scenario& scenario, std::uint64_t seed, const faults::Plan& plan) {
  Universe universe(scenario, seed, plan, draw_workload(scenario, seed));
  return universe.run({});
}

faults::Plan plan_of(const std::vector<Fault>& faults) {
  faults::Plan plan;
  for (const Fault& fault : faults) {
    faults::insert(plan, fault);
  }
  return plan;
}

Fault on(std::vector<std::string> hosts, Kind kind, std::int64_t at_ms, std::int64_t for_ms,
         std::int64_t value = 0) {
  Fault fault;
  fault.kind = kind;
  fault.at_ms = at_ms;
  fault.for_ms = for_ms;
  fault.hosts = std::move(hosts);
  fault.value = value;
  return fault;
}

const std::vector<std::string> kOne{"ledger-1"};
const std::vector<std::string> kMajority{"ledger-1", "ledger-2", "ledger-3"};

// What the swarm would draw of one kind alone, many of it.
faults::Plan only(Kind kind, const Scenario& scenario, std::uint64_t seed) {
  const simnet::StreamKey randomness = simnet::StreamKey(17).child(seed);
  faults::Plan all = faults::draw_plan(randomness, scenario.swarm_targets(),
                                       {scenario.duration_s * 1000, 12, 0, {kind}});
  return all;
}

class EachKind : public testing::TestWithParam<Kind> {};

TEST_P(EachKind, AloneIsSurvivedOrNotDrawn) {
  const Scenario scenario = small();
  const Fault plain = on(kOne, GetParam(), 0, 1);
  const faults::SwarmTargets targets = scenario.swarm_targets();
  const bool disk = faults::shape_of(GetParam()).family == faults::Family::disk;
  const bool drawn = disk ? faults::excuse(plain, targets.as_minority).empty()
                          : faults::excuse(plain, targets.as_server).empty();
  for (std::uint64_t seed = 1; seed <= 3; ++seed) {
    const faults::Plan plan = only(GetParam(), scenario, seed);
    ASSERT_EQ(plan.faults.empty(), !drawn);
    if (drawn) {
      const Report report = run(scenario, seed, plan);
      EXPECT_EQ(report.verdict, Verdict::holds) << seed;
      // An aimed fault may be due too late for another leader to come up, and the moment that a
      // power cut waits for may not come.
      const auto found = report.faults.find(GetParam());
      const std::size_t struck = found == report.faults.end() ? 0 : found->second;
      const bool aimed = faults::shape_of(GetParam()).aimed;
      const bool waits = GetParam() == Kind::power_cut_when;
      EXPECT_TRUE(struck == plan.faults.size() || (aimed && struck > 0) || waits) << seed;
      // A power cut that began strikes only if the disk is used, and calls fail only if they are
      // made.
      const bool cuts =
          waits || GetParam() == Kind::power_cut || faults::shape_of(GetParam()).calls;
      EXPECT_TRUE(struck + report.idle.size() == plan.faults.size() || cuts) << seed;
    }
  }
}

INSTANTIATE_TEST_SUITE_P(Kinds, EachKind, testing::ValuesIn(faults::usual_kinds()),
                         [](const auto& info) { return std::string(to_string(info.param)); });

TEST(UniverseFaults, AProcessWhoseDiskFailsStopsAndComesBack) {
  for (const Kind kind : {Kind::disk_error, Kind::disk_full, Kind::latent_error}) {
    const std::int64_t value = kind == Kind::disk_error ? 1000 : 1'000'000;
    const Report report = run(
        small(), 1, plan_of({on(kOne, kind, 5000, 5000, value), on(kOne, Kind::crash, 6000, 100)}));
    EXPECT_GT(report.excused_stops, 0u) << to_string(kind);
    EXPECT_TRUE(report.fail_stops.empty());
    EXPECT_EQ(report.verdict, Verdict::holds);
  }
}

// Else a failure is shrunk to a universe that only ends too early, and fails without the mistake.
TEST(UniverseFaults, AUniverseThatEndsBeforeItIsAtRestViolatesNoSafetyProperty) {
  for (const char* name : {"second_day", "hard_provider", "weak_bank"}) {
    Scenario scenario = load_scenario(name);
    scenario.duration_s = 35;
    scenario.grace_s = 1;
    for (std::uint64_t seed = 1; seed <= 10; ++seed) {
      const Report report = run(scenario, seed, draw_plan(scenario, seed));
      for (const PropertyResult& property : report.properties) {
        EXPECT_TRUE(property.id.starts_with("L") || property.violations.empty())
            << name << " " << seed << ": " << property.violations.front().what;
      }
    }
  }
}

// All ledgers have the same wrong time, as from a server that tells it.
TEST(UniverseFaults, AClockThatWasAnHourAheadHarmsNothing) {
  constexpr std::int64_t kHour_ms = 3'600'000;
  for (std::uint64_t seed = 1; seed <= 4; ++seed) {
    const Report report = run(small(), seed,
                              plan_of({on(kMajority, Kind::clock_jump, 15'000, 0, kHour_ms),
                                       on(kOne, Kind::crash, 17'000, 100),
                                       on(kMajority, Kind::clock_jump, 20'000, 0, -kHour_ms)}));
    EXPECT_EQ(report.verdict, Verdict::holds) << seed;
    EXPECT_EQ(report.probes.at("ledger.time_set_back"), 1u) << seed;
  }
}

// Calls must reach such a bank within 5 s by its own clock.
TEST(UniverseFaults, ABankThatForgetsKeysIsPaidAlthoughItsClockIsAhead) {
  Scenario scenario = small();
  scenario.bank_keys_kept_s = 10;
  const Report report = run(scenario, 1, plan_of({on({"bank"}, Kind::clock_jump, 1, 0, 8'000)}));
  EXPECT_EQ(report.verdict, Verdict::holds);
  EXPECT_GT(report.tally.charges, 0);
}

// The clocks of a minority are not followed, whoever leads.
TEST(UniverseFaults, AClockThatIsAnHourWrongMovesNoDraw) {
  constexpr std::int64_t kHour_ms = 3'600'000;
  std::uint64_t corrected = 0;
  for (const char* ledger : {"ledger-1", "ledger-2", "ledger-3"}) {
    for (const std::int64_t jump_ms : {kHour_ms, -kHour_ms}) {
      const Report report =
          run(small(), 1, plan_of({on({ledger}, Kind::clock_jump, 8'000, 0, jump_ms)}));
      EXPECT_EQ(report.verdict, Verdict::holds) << ledger << " " << jump_ms;
      EXPECT_EQ(report.probes.at("ledger.time_set_back"), 0u) << ledger << " " << jump_ms;
      corrected += report.probes.at("ledger.clock_corrected") != 0 ? 1 : 0;
    }
  }
  EXPECT_GE(corrected, 2u);  // one of them led
}

// With one voter silent, the leader cannot tell whether its own clock or the other one is wrong.
TEST(UniverseFaults, LogTimeGoesOnWhenASilentVoterIsBack) {
  Scenario scenario = small();
  scenario.size.voters = 3;
  for (std::size_t wrong = 0; wrong < kMajority.size(); ++wrong) {
    const std::string& silent = kMajority[(wrong + 1) % kMajority.size()];
    const Report report =
        run(scenario, 1,
            plan_of({on({kMajority[wrong]}, Kind::clock_jump, 8'000, 0, -3'600'000),
                     on({silent}, Kind::crash, 14'000, 12'000)}));
    EXPECT_EQ(report.verdict, Verdict::holds) << kMajority[wrong];
    // The draw closes at 48 s. A change of the leader would end the standstill, too, but later.
    EXPECT_LT(report.end, simnet::Time(std::chrono::seconds(70))) << kMajority[wrong];
  }
}

// It may vote only when all others have answered, and one of them is cut off until the faults end.
TEST(UniverseFaults, TheEndWaitsForAReplicaThatHasLostItsVote) {
  Scenario scenario = small();
  scenario.duration_s = 80;
  Fault cut = on(kOne, Kind::partition, 70'000, 10'000);
  cut.peers = {"ledger-2"};
  const faults::Plan plan = plan_of({cut, on(kOne, Kind::disk_loss, 73'000, 1'000)});
  for (std::uint64_t seed = 1; seed <= 6; ++seed) {
    EXPECT_EQ(run(scenario, seed, plan).verdict, Verdict::holds) << seed;
  }
}

bool harms_some_seed(const std::vector<Fault>& faults) {
  for (std::uint64_t seed = 1; seed <= 60; ++seed) {
    if (run(small(), seed, plan_of(faults)).verdict != Verdict::holds) {
      return true;
    }
  }
  return false;
}

TEST(UniverseFaults, WhatASingleCopyNeedNotSurviveDoesHarm) {
  const std::int64_t all = 1'000'000;
  const std::vector<std::string> bank{"bank"};
  const std::vector<std::vector<Fault>> plans{
      {on(bank, Kind::disk_loss, 25'000, 1000)},
      {on(bank, Kind::lying_sync, 5000, 50'000), on(bank, Kind::power_loss, 25'000, 1000)},
      {on(bank, Kind::lost_write, 5000, 50'000, all), on(bank, Kind::crash, 25'000, 100)},
      {on(bank, Kind::misdirected_write, 5000, 50'000, all), on(bank, Kind::crash, 25'000, 100)},
  };
  for (const std::vector<Fault>& plan : plans) {
    EXPECT_TRUE(harms_some_seed(plan)) << to_string(plan.front().kind);
  }
}

TEST(UniverseFaults, WhatBreaksThePromisesOfAMajorityDoesHarm) {
  const std::int64_t all = 1'000'000;
  const std::vector<std::vector<Fault>> plans{
      {on(kMajority, Kind::disk_loss, 25'000, 1000)},
      {on(kMajority, Kind::lying_sync, 5000, 50'000),
       on(kMajority, Kind::power_loss, 25'000, 1000)},
      {on(kMajority, Kind::lost_write, 5000, 50'000, all), on(kMajority, Kind::crash, 25'000, 100)},
      {on(kMajority, Kind::torn_write, 5000, 50'000, all), on(kMajority, Kind::crash, 25'000, 100)},
  };
  for (const std::vector<Fault>& plan : plans) {
    EXPECT_TRUE(harms_some_seed(plan)) << to_string(plan.front().kind);
  }
}

TEST(UniverseFaults, APauseThatOutlastsAPassSendsNobodyBackToTheQueue) {
  Scenario scenario = load_scenario("returning_buyers");
  scenario.users = 16;
  scenario.duration_s = 340;
  for (const std::vector<std::string>& hosts :
       {std::vector<std::string>{"bank"}, {"edge-1", "edge-2", "edge-3"}}) {
    for (std::uint64_t seed = 1; seed <= 2; ++seed) {
      const faults::Plan plan = plan_of({on(hosts, Kind::pause, 20'000, 305'000)});
      EXPECT_EQ(run(scenario, seed, plan).verdict, Verdict::holds) << hosts[0] << " " << seed;
    }
  }
}

TEST(UniverseFaults, AFlipPastTheChecksumDoesHarm) {
  Fault flip = on(kMajority, Kind::flip, 5000, 50'000, 30'000);
  flip.checksum = false;
  flip.peers = {"app-1", "app-2"};
  EXPECT_TRUE(harms_some_seed({flip}));
}

}  // namespace
}  // namespace properties
