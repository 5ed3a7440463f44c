// Several replicas of the ledger, after two things have gone wrong together.
#include <gtest/gtest.h>

#include "system/lottery/ledger/ledger_node.h"
#include "tests/system/lottery/services_world.h"

namespace lottery_test {
namespace {

env::awaitable<void> keep_proposing(env::Env* env, LedgerClient* ledger) {
  for (;;) {
    Command command = CloseDraws{};
    co_await ledger->propose(std::move(command));
    co_await env::sleep_for(*env, milliseconds(200));
  }
}

void run_busy_ledger(ServicesWorld& world, const LedgerMembers& members) {
  for (const LedgerMember& member : members) {
    const LedgerOptions options{{}, member.id, members, 10, 10};
    world.add(member.host, [options](env::Env& env) { return LedgerNode::start(env, options); });
  }
  world.add("worker", [members](env::Env& env) {
    auto ledger = std::make_shared<LedgerClient>(env, members);
    env::spawn(env, keep_proposing(&env, ledger.get()));
    return ledger;
  });
  world.run_for(seconds(20));
}

// Its log is then of no use, but it keeps its vote.
void lose_database_and_history(simnet::Host& host) {
  host.stop(simnet::StopKind::process);
  for (const char* file : {"books.db", "books.db-journal", "log-past-0"}) {
    host.disk().lose_file(file);
  }
}

TEST(LedgerRecovery, OneOfTwoVotersThatLostItsEntriesElectsTheOther) {
  ServicesWorld world;
  run_busy_ledger(world, {{1, "ledger", false}, {2, "second", false}});
  lose_database_and_history(world.host("second"));
  world.run_for(seconds(5));
  const std::size_t before = world.committed.size();
  world.host("second").boot();
  world.run_for(seconds(20));
  EXPECT_GT(world.committed.size(), before + 10);
}

TEST(LedgerRecovery, TwoOfThreeVotersThatLostTheirEntriesElectNobody) {
  ServicesWorld world;
  run_busy_ledger(world, {{1, "ledger", false}, {2, "second", false}, {3, "third", false}});
  world.host("ledger").stop(simnet::StopKind::process);
  world.run_for(seconds(10));
  lose_database_and_history(world.host("second"));
  lose_database_and_history(world.host("third"));
  for (const char* name : {"ledger", "second", "third"}) {
    world.host(name).boot();
  }
  world.run_for(seconds(30));
  EXPECT_EQ(rpc::decode<ReplicaView>(world.query({"replica", "", "", "stale", 0, 0}).body).leader,
            "");
}

TEST(LedgerRecovery, ALeaderNoticesThatItsClockIsTheLastWrongOne) {
  const LedgerMembers members{{1, "ledger", false}, {2, "second", false}, {3, "third", false}};
  ServicesWorld world;
  run_busy_ledger(world, members);
  const std::string leader =
      rpc::decode<ReplicaView>(world.query({"replica", "", "", "stale", 0, 0}).body).leader;
  const auto ahead_s = [&] {
    return (decode_entry(world.committed.back().payload).now_us -
            env::to_unix_us(world.probe().wall_now())) /
           1'000'000;
  };
  for (const LedgerMember& member : members) {
    world.host(member.host).clock().jump_wall(std::chrono::hours(1));
  }
  world.run_for(seconds(5));
  ASSERT_GT(ahead_s(), 3500);
  for (const LedgerMember& member : members) {
    world.host(member.host).clock().jump_wall(std::chrono::hours(member.host == leader ? 0 : -1));
  }
  world.run_for(seconds(100));
  EXPECT_EQ(ahead_s(), 0);
}

TEST(LedgerRecovery, TwoWrongClocksAmongThreeThatAnswerDoNotMoveLogTime) {
  const LedgerMembers members{{1, "ledger", false},
                              {2, "second", false},
                              {3, "third", false},
                              {4, "fourth", false},
                              {5, "fifth", false}};
  ServicesWorld world;
  run_busy_ledger(world, members);
  const std::string leader =
      rpc::decode<ReplicaView>(world.query({"replica", "", "", "stale", 0, 0}).body).leader;
  LedgerMembers others = members;
  std::erase_if(others, [&](const LedgerMember& member) { return member.host == leader; });
  world.host(others.at(0).host).stop(simnet::StopKind::process);
  world.host(others.at(1).host).stop(simnet::StopKind::process);
  world.host(others.at(2).host).clock().jump_wall(std::chrono::hours(1));
  world.host(leader).clock().jump_wall(std::chrono::hours(1));
  const std::size_t before = world.committed.size();
  world.run_for(seconds(20));
  ASSERT_GT(world.committed.size(), before + 10);
  EXPECT_LT(decode_entry(world.committed.back().payload).now_us,
            env::to_unix_us(world.probe().wall_now()) + 1'000'000);
}

// Otherwise an edge would go on waiting there for news.
TEST(LedgerRecovery, AReplicaThatHearsNothingFromItsLeaderHasNoNews) {
  ServicesWorld world;
  run_busy_ledger(world, {{1, "second", false}, {2, "ledger", true}});
  const LedgerQuery news{"news", "", "", "stale", 0, INT32_MAX};
  ASSERT_EQ(world.query(news).status, 200);
  world.host("second").stop(simnet::StopKind::process);
  world.run_for(milliseconds(800));
  const simnet::Time asked = world.world.now();
  EXPECT_EQ(world.query(news).status, 503);
  EXPECT_LT(world.world.now() - asked, milliseconds(50));
}

}  // namespace
}  // namespace lottery_test
