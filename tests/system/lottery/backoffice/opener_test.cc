// There is always a draw on sale: after the beacon's first chain, and after clocks were wrong.
#include "system/lottery/backoffice/opener.h"

#include <gtest/gtest.h>

#include "system/lottery/auditor/auditor.h"
#include "system/lottery/beacon/beacon.h"
#include "system/lottery/ledger/ledger_node.h"
#include "system/lottery/payments/live_key.h"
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

void note_live_key(ServicesWorld& world) {
  world.insist(
      SessionPut{std::string(kLedgerItself), std::string(kKeyNote), 1, std::string(kLiveKey)});
}

TEST_F(OpenerTest, SellsNoDrawWithTheLotterysOwnBeaconOnceThereIsALiveKey) {
  world.run_for(seconds(10));
  note_live_key(world);
  world.run_for(seconds(6));
  EXPECT_FALSE(world.world.fail_stops().empty());
  EXPECT_NE(state(0), "OPEN");
  EXPECT_NE(state(1), "OPEN");
  EXPECT_EQ(state(2), "none");
}

// The public beacon has signed the rounds up to `*latest`.
env::awaitable<rpc::HttpResponse> tell_round(const std::int64_t* latest, rpc::HttpRequest request) {
  const std::int64_t round = std::stoll(request.target.substr(request.target.rfind('/') + 1));
  co_return rpc::json_response(round <= *latest ? 200 : 404, "{}");
}

TEST(OpenerWithSlowClocks, EndsASaleBeforeThePublicBeaconSignsItsRound) {
  Calendar calendar = six_digits(300'000'000);
  calendar.uses_quicknet = true;
  const std::int64_t first = next_draw(calendar, sim_env::unix_us(simnet::Time()));
  std::int64_t latest = opening_of(calendar, first, "seeds", 0, "").beacon.round - kRoundsAhead - 1;
  ServicesWorld world;
  world.add("ledger", [](env::Env& env) { return LedgerNode::start(env, {}); });
  world.add("beacon", [&](env::Env& env) {
    return rpc::serve_http(env, kHttpPort, std::bind_front(tell_round, &latest));
  });
  world.add("opener", [&](env::Env& env) {
    return Opener::start(env, {{{1, "ledger", false}}, {"beacon", kHttpPort}, "seeds", calendar});
  });
  const auto reserve = [&](const char* key, std::int64_t later) {
    return world.insist(Hold{"ann", key, draw_id(calendar, first + later), "123456", 1, 0}).status;
  };
  note_live_key(world);
  world.run_for(seconds(5));
  EXPECT_EQ(reserve("in time", 0), 201);
  ++latest;
  world.run_for(std::chrono::microseconds(kQuicknetPeriod_us));
  EXPECT_EQ(reserve("too late", 0), 409);
  EXPECT_EQ(reserve("the next draw", 1), 201);
}

}  // namespace
}  // namespace lottery_test
