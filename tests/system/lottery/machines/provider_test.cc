// The provider of machines by its HTTP interface.
#include "system/lottery/machines/provider.h"

#include <gtest/gtest.h>

#include <set>

#include "tests/system/lottery/services_world.h"

namespace lottery_test {
namespace {

class NotedMachines final : public Machines {
 public:
  void start(const std::string& site) override { running.insert(site); }
  void stop(const std::string& site) override { running.erase(site); }
  bool runs(const std::string& site) const override { return running.contains(site); }
  std::set<std::string> running;
};

using Sites = std::set<std::string>;

class ProviderTest : public testing::Test {
 protected:
  ProviderTest() {
    world.add("provider", [this](env::Env& env) {
      return Provider::start(env, machines, {"app-3", "app-4"});
    });
    world.run_for(milliseconds(10));
  }
  int put(std::int64_t generation, std::vector<std::string> servers) {
    rpc::HttpRequest request;
    request.method = "PUT";
    request.target = "/v1/fleet";
    request.body = rpc::encode(FleetRequest{generation, std::move(servers)});
    return world.request("provider", std::move(request)).status;
  }

  NotedMachines machines;
  ServicesWorld world;
};

TEST_F(ProviderTest, MachinesNeedTimeToBootAndNoneToStop) {
  EXPECT_EQ(put(1, {"app-3", "app-4"}), 200);
  world.run_for(seconds(7));
  EXPECT_EQ(machines.running, Sites{});
  world.run_for(seconds(2));
  EXPECT_EQ(machines.running, (Sites{"app-3", "app-4"}));
  EXPECT_EQ(put(2, {"app-4"}), 200);
  EXPECT_EQ(machines.running, Sites{"app-4"});
}

TEST_F(ProviderTest, AnOlderPlanIsRefusedAlsoAfterARestart) {
  EXPECT_EQ(put(7, {"app-3"}), 200);
  world.run_for(seconds(9));
  EXPECT_EQ(put(6, {}), 409);
  world.host("provider").stop(simnet::StopKind::power);
  world.host("provider").boot();
  world.run_for(seconds(1));
  EXPECT_EQ(put(6, {}), 409);
  EXPECT_EQ(machines.running, Sites{"app-3"});
}

TEST_F(ProviderTest, ABootThatARestartInterruptedBeginsAgain) {
  EXPECT_EQ(put(1, {"app-3"}), 200);
  world.run_for(seconds(3));
  world.host("provider").stop(simnet::StopKind::process);
  world.host("provider").boot();
  world.run_for(seconds(9));
  EXPECT_EQ(machines.running, Sites{"app-3"});
}

TEST_F(ProviderTest, NonsenseIsRefused) {
  rpc::HttpRequest request;
  request.method = "PUT";
  request.target = "/v1/fleet";
  request.body = "{}";
  EXPECT_EQ(world.request("provider", std::move(request)).status, 400);
}

}  // namespace
}  // namespace lottery_test
