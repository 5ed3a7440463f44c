// What a universe knows of itself is derived from faults, and never less than what has happened.
#include "properties/lottery/universe/struck_world.h"

#include <gtest/gtest.h>

#include "simnet/env/sim_env.h"

namespace properties {
namespace {

faults::Fault fault_on(const char* host, faults::Kind kind, std::int64_t value,
                       std::int64_t for_ms = 0) {
  faults::Fault fault;
  fault.kind = kind;
  fault.at_ms = 1000;
  fault.for_ms = for_ms;
  fault.hosts = {host};
  fault.value = value;
  return fault;
}

// Twenty seconds after the start: how far ahead the beacon's clock is said to have been, and is.
std::pair<std::int64_t, std::int64_t> ahead_ms(const faults::Fault& fault) {
  simnet::World world(1);
  simnet::Host& beacon = world.add_host({"beacon", "here"});
  world.add_host({"other", "here"});
  const std::vector<lottery::Site> sites{
      {.name = "beacon", .role = lottery::Role::beacon, .region = "here"}};
  faults::Plan plan;
  plan.faults = {fault};
  faults::Nemesis nemesis(world, plan);
  nemesis.start();
  world.run_until(simnet::Time(std::chrono::seconds(20)));
  const std::int64_t said_us = StruckWorld(world, nemesis, sites).latest_beacon_time_us();
  return {(said_us - sim_env::unix_us(world.now())) / 1000,
          beacon.clock().wall_offset(world.now()) / std::chrono::milliseconds(1)};
}

TEST(StruckWorld, OnlyAFaultThatPutsTheBeaconsClockForwardExcusesIt) {
  EXPECT_EQ(ahead_ms(fault_on("beacon", faults::Kind::clock_jump, 4000)).first, 4000);
  EXPECT_EQ(ahead_ms(fault_on("beacon", faults::Kind::clock_jump, -4000)).first, 0);
  EXPECT_EQ(ahead_ms(fault_on("other", faults::Kind::clock_jump, 4000)).first, 0);
}

TEST(StruckWorld, AFastClockIsNeverFurtherAheadThanItSays) {
  for (const std::int64_t ppm : {1000, 200'000, 500'000}) {
    const auto [said, is] = ahead_ms(fault_on("beacon", faults::Kind::clock_drift, ppm, 10'000));
    EXPECT_GE(said, is) << ppm;
    EXPECT_LE(said, 2 * is) << ppm;
  }
}

}  // namespace
}  // namespace properties
