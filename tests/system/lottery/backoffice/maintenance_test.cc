// Replicas of the ledger that leave the group and come back while it serves.
#include "system/lottery/simulated/staff/maintenance.h"

#include <gtest/gtest.h>

#include "system/lottery/ledger/ledger_node.h"
#include "system/probe/probe.h"
#include "tests/system/lottery/services_world.h"

namespace lottery_test {
namespace {

const LedgerMembers kMembers = {
    {1, "l1", false}, {2, "l2", false}, {3, "l3", false}, {4, "r1", true}};

struct Staff {
  explicit Staff(env::Env& env) : work(env, kMembers) { work.start(); }
  Maintenance work;
};

// Asks for a change until it is made, and counts how often a leader put it off.
env::awaitable<void> change(LedgerClient* ledger, env::Env* env, MemberChange wanted,
                            AnswerPtr<Reply> answer, int* put_off) {
  for (int i = 0; i < 100; ++i) {
    MemberChange copy = wanted;
    const env::Result<LedgerReply> reply = co_await ledger->change_member(std::move(copy));
    if (reply && reply->status != 409) {
      answer->value = *reply;
      answer->done = true;
      co_return;
    }
    *put_off += reply ? 1 : 0;
    co_await env::sleep_for(*env, milliseconds(100));
  }
}

class MaintenanceTest : public testing::Test {
 protected:
  MaintenanceTest() {
    for (const LedgerMember& member : kMembers) {
      world.add(member.host, [member](env::Env& env) {
        LedgerOptions options;
        options.initial_draws = {opening()};
        options.id = member.id;
        options.members = kMembers;
        return LedgerNode::start(env, options);
      });
    }
    world.run_for(seconds(5));
  }
  Reply ask(std::string action, std::int64_t member) {
    env::Env& env = world.probe();
    LedgerClient ledger(env, kMembers);
    const auto answer = std::make_shared<Answer<Reply>>();
    env::spawn(env, change(&ledger, &env, {std::move(action), member}, answer, &put_off));
    for (int i = 0; i < 2000 && !answer->done; ++i) {
      world.run_for(milliseconds(10));
    }
    EXPECT_TRUE(answer->done);
    return answer->done ? *answer->value : Reply{};
  }

  ServicesWorld world;
  int put_off = 0;
};

TEST_F(MaintenanceTest, AChangeThatTookEffectIsReportedAsMade) {
  EXPECT_EQ(ask("remove", 2).body, R"({"voters":[1,3],"learners":[4]})");
  EXPECT_EQ(put_off, 0);
}

// Otherwise the ledger would serve nobody until an election has ended.
TEST_F(MaintenanceTest, ALeaderThatIsTakenOutHandsOverFirst) {
  probe::Counts counts;
  const probe::Recording recording(counts);
  for (const std::int64_t voter : {1, 2, 3}) {
    ask("remove", voter);
    ask("add", voter);
    ask("promote", voter);
  }
  EXPECT_GT(counts.by_name().at("ledger.handed_leadership_over"), 0u);
  EXPECT_EQ(counts.by_name().at("raft.leader_removed_itself"), 0u);
}

TEST_F(MaintenanceTest, AMemberLeavesComesBackAndVotesAgain) {
  EXPECT_EQ(ask("add", 1).body, R"({"voters":[1,2,3],"learners":[4]})");
  EXPECT_EQ(ask("remove", 2).body, R"({"voters":[1,3],"learners":[4]})");
  EXPECT_EQ(ask("remove", 2).body, R"({"voters":[1,3],"learners":[4]})");
  EXPECT_EQ(ask("add", 2).body, R"({"voters":[1,3],"learners":[2,4]})");
  EXPECT_EQ(ask("promote", 2).body, R"({"voters":[1,2,3],"learners":[4]})");
}

// The two that are left would need each other, and one of them is away.
TEST_F(MaintenanceTest, AVoterWithoutWhomNothingCouldBeCommittedStays) {
  world.host("l2").stop(simnet::StopKind::process);
  world.run_for(seconds(5));
  env::Env& env = world.probe();
  LedgerClient ledger(env, kMembers);
  const auto answer = std::make_shared<Answer<Reply>>();
  env::spawn(env, change(&ledger, &env, {"remove", 3}, answer, &put_off));
  world.run_for(seconds(5));
  EXPECT_FALSE(answer->done);
  EXPECT_GT(put_off, 10);
  world.host("l2").boot();
  ASSERT_TRUE(world.run_until([&] { return answer->done; }));
  EXPECT_EQ(answer->value->body, R"({"voters":[1,2],"learners":[4]})");
}

// A ledger with one voter would come to a halt.
TEST_F(MaintenanceTest, AReplicaThatNeverAnsweredMayNotVote) {
  ask("remove", 4);
  world.host("r1").stop(simnet::StopKind::process);
  world.run_for(seconds(3));
  ask("add", 4);
  env::Env& env = world.probe();
  LedgerClient ledger(env, kMembers);
  const auto answer = std::make_shared<Answer<Reply>>();
  env::spawn(env, change(&ledger, &env, {"promote", 4}, answer, &put_off));
  world.run_for(seconds(5));
  EXPECT_FALSE(answer->done);
  world.host("r1").boot();
  ASSERT_TRUE(world.run_until([&] { return answer->done; }));
  EXPECT_EQ(answer->value->body, R"({"voters":[1,2,3,4],"learners":[]})");
}

TEST_F(MaintenanceTest, NonsenseIsRefused) {
  EXPECT_EQ(ask("remove", 9).status, 400);
  EXPECT_EQ(ask("retire", 1).status, 400);
}

TEST_F(MaintenanceTest, AGroupThatACrashLeftIncompleteIsCompleted) {
  ask("remove", 3);
  ask("remove", 4);
  world.add("backoffice", [](env::Env& env) { return std::make_shared<Staff>(env); });
  world.run_for(seconds(9));
  EXPECT_EQ(ask("add", 1).body, R"({"voters":[1,2,3],"learners":[4]})");
}

TEST_F(MaintenanceTest, CallersFindALeaderThatBeganAsALearner) {
  ask("promote", 4);
  for (const std::int64_t voter : {1, 2, 3}) {
    ask("remove", voter);
    ask("add", voter);
  }
  EXPECT_EQ(ask("add", 3).body, R"({"voters":[4],"learners":[1,2,3]})");
}

}  // namespace
}  // namespace lottery_test
