#include "properties/engine/runs/branch.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <set>

namespace fuzz_test {
namespace {

using faults::Fault;

faults::Swarm three_replicas(std::uint64_t seed) {
  faults::SwarmTargets targets;
  targets.servers = targets.replicas = {"a", "b", "c"};
  targets.replicas_damaged_max = 1;
  return {simnet::StreamKey(seed), targets, {.duration_ms = 60'000}};
}

std::vector<Fault> faults_before(const faults::Plan& plan, std::int64_t at_ms) {
  std::vector<Fault> early = plan.faults;
  std::erase_if(early, [&](const Fault& fault) { return fault.at_ms >= at_ms; });
  return early;
}

TEST(Branch, KeepsTheFaultsBeforeItsPointAndDrawsTheOthersAnew) {
  for (std::uint64_t seed = 0; seed < 20; ++seed) {
    const faults::Swarm swarm = three_replicas(seed);
    const faults::Plan own = fuzz::branch_plan(swarm, {});
    EXPECT_EQ(own, faults::draw_plan(swarm.randomness, swarm.targets, swarm.options));
    const faults::Plan other = fuzz::branch_plan(swarm, {{30'000, 5}});
    EXPECT_EQ(faults_before(other, 30'000), faults_before(own, 30'000));
    EXPECT_NE(other, own);
    EXPECT_NE(other, fuzz::branch_plan(swarm, {{30'000, 6}}));
  }
}

TEST(Branch, StrikesTheHostOfItsPointAtOnce) {
  const faults::Swarm swarm = three_replicas(1);
  const faults::Plan own = fuzz::branch_plan(swarm, {});
  std::set<faults::Kind> on_the_host;
  for (std::uint64_t future = 1; future <= 60; ++future) {
    std::vector<Fault> added =
        fuzz::branch_plan(swarm, {{30'000, future, false, true, simnet::host_label("b")}}).faults;
    std::erase_if(added, [&](const Fault& fault) { return std::ranges::count(own.faults, fault); });
    for (const Fault& fault : added) {
      EXPECT_GE(fault.at_ms, 30'000);
      EXPECT_LE(fault.at_ms, 30'128);
      if (fault.kind == faults::Kind::crash || fault.kind == faults::Kind::power_cut) {
        EXPECT_EQ(fault.hosts, std::vector<std::string>{"b"});
      }
      if (fault.hosts == std::vector<std::string>{"b"}) {
        on_the_host.insert(fault.kind);
      }
    }
  }
  for (const faults::Kind kind :
       {faults::Kind::crash, faults::Kind::power_cut, faults::Kind::partition}) {
    EXPECT_TRUE(on_the_host.contains(kind)) << to_string(kind);
  }
}

TEST(Branch, HasOnlyFaultsThatTheSystemMustSurvive) {
  for (std::uint64_t seed = 0; seed < 50; ++seed) {
    const faults::Swarm swarm = three_replicas(seed);
    fuzz::Branch branch{{1, 1, true, true}};
    for (std::int64_t at_ms = 4000; at_ms <= 64'000; at_ms += 4000) {
      branch.push_back({at_ms - 1, seed * 100 + branch.size() + 1, true, true});
    }
    std::set<std::string> damaged;
    std::int64_t jumps = 0;
    for (const Fault& fault : fuzz::branch_plan(swarm, branch).faults) {
      EXPECT_GE(fault.at_ms, 3000);
      EXPECT_LE(fault.at_ms + fault.for_ms, 60'000);
      jumps += fault.kind == faults::Kind::clock_jump ? 1 : 0;
      if (!faults::excuse(fault, swarm.targets.as_replica).empty()) {
        damaged.insert(fault.hosts.begin(), fault.hosts.end());
      }
    }
    EXPECT_LE(damaged.size(), 1U) << seed;
    EXPECT_LE(jumps, swarm.options.faults_per_kind) << seed;
  }
}

TEST(Branch, HasNoKindOfFaultThatTheScenarioLeavesOut) {
  faults::Swarm swarm = three_replicas(1);
  swarm.options.kinds = {faults::Kind::pause};
  for (std::uint64_t future = 1; future <= 20; ++future) {
    for (const Fault& fault : fuzz::branch_plan(swarm, {{1000, future, true, true}}).faults) {
      EXPECT_EQ(fault.kind, faults::Kind::pause);
    }
  }
  swarm.options.kind_off_percent = 100;
  EXPECT_TRUE(fuzz::branch_plan(swarm, {{1000, 1, true, true}}).faults.empty());
}

TEST(Branch, ItsTextIsReadBackAndOthersAreRefused) {
  const fuzz::Branch branch{{0, UINT64_MAX, false, true, UINT32_MAX}, {2, 3}};
  EXPECT_EQ(fuzz::branch_from_text(fuzz::branch_text(branch)), branch);
  for (const char* const text : {"", "[[1]]", "[[1,2,3,4,5]]", "[[-1,1,true,true,0]]",
                                 "[[5,1,true,true,0],[5,2,true,true,0]]"}) {
    EXPECT_EQ(fuzz::branch_from_text(text), std::nullopt) << text;
  }
}

}  // namespace
}  // namespace fuzz_test
