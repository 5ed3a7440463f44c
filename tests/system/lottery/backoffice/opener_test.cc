// There is always a draw on sale: after the beacon's first chain, and after clocks were wrong.
#include "system/lottery/backoffice/opener.h"

#include <gtest/gtest.h>

#include "system/lottery/auditor/auditor.h"
#include "system/lottery/beacon/beacon.h"
#include "system/lottery/ledger/ledger_node.h"
#include "system/lottery/worker/worker.h"
#include "tests/system/lottery/services_world.h"

namespace lottery_test {
namespace {

class OpenerTest : public testing::Test {
 protected:
  OpenerTest() {
    const LedgerMembers ledger{{1, "ledger", false}};
    const env::Endpoint beacon{"beacon", kHttpPort};
    const BeaconOptions chain{"secret", calendar.beacon_period_us,
                              (first + 1) * calendar.every_us / calendar.beacon_period_us};
    world.add("ledger", [](env::Env& env) { return LedgerNode::start(env, {}); });
    world.add("beacon", [=](env::Env& env) { return Beacon::start(env, chain); });
    world.add("auditor", [=](env::Env& env) { return Auditor::start(env, {ledger}); });
    world.add("opener", [=, this](env::Env& env) {
      return Opener::start(env, {ledger, beacon, "seeds", calendar});
    });
    world.add("worker", [=](env::Env& env) {
      WorkerOptions options{ledger, beacon, {}, {}};
      options.draws.auditor = {"auditor", kHttpPort};
      options.draws.beacon = beacon;
      options.draws.seed_secret = "seeds";
      auto worker = std::make_shared<Worker>(env, options);
      worker->start();
      return worker;
    });
  }

  // Of the draw that comes so many after the first one.
  std::string state(std::int64_t later) {
    const LedgerAnswer answer =
        world.query({"draw", draw_id(calendar, first + later), "", std::string(kStale), 0, 0});
    return answer.status == 200 ? rpc::decode<DrawView>(answer.body).state : "none";
  }
  void set_clocks(seconds by) {
    for (const auto& host : world.world.hosts()) {
      host->clock().jump_wall(by);
    }
  }

  const Calendar calendar = six_digits(300'000'000);
  const std::int64_t first = next_draw(calendar, sim_env::unix_us(simnet::Time()));
  ServicesWorld world;
};

TEST_F(OpenerTest, DrawsGoOnWhenTheBeaconsFirstChainHasEnded) {
  world.run_for(seconds(1300));
  for (std::int64_t later = 0; later < 4; ++later) {
    EXPECT_EQ(state(later), "SETTLED") << later;
  }
}

TEST_F(OpenerTest, DrawsOpenAlthoughTheBeaconsClockIsBehind) {
  world.world.find("beacon")->clock().jump_wall(seconds(-100));
  world.run_for(seconds(10));
  EXPECT_EQ(state(1), "OPEN");
}

TEST_F(OpenerTest, DrawsSellAMinuteAfterTheClocksWereSetRight) {
  world.run_for(seconds(10));
  set_clocks(seconds(3600));
  world.run_for(seconds(20));
  ASSERT_NE(state(1), "OPEN");
  set_clocks(seconds(-3600));
  for (int round = 0; round < 20; ++round) {  // the planner writes an entry about as often
    world.insist(ExpireHolds{});
    world.run_for(seconds(2));
  }
  EXPECT_EQ(world.insist(Hold{"ann", "k", draw_id(calendar, first + 2), "123456", 1, 0}).status,
            201);
  EXPECT_EQ(state(3), "OPEN");
  EXPECT_EQ(state(4), "none");
}

}  // namespace
}  // namespace lottery_test
