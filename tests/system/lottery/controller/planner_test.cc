// Two planners: one plans, and one that was paused past its lease plans no more.
#include "system/lottery/controller/planner.h"

#include <gtest/gtest.h>

#include <set>

#include "system/lottery/ledger/ledger_node.h"
#include "tests/system/lottery/services_world.h"

namespace lottery_test {
namespace {

class PlannerTest : public testing::Test {
 protected:
  PlannerTest() {
    world.add("ledger", [](env::Env& env) { return LedgerNode::start(env, {{opening()}}); });
    for (const char* name : {"planner-1", "planner-2"}) {
      world.add(name, [](env::Env& env) { return Planner::start(env, {{{1, "ledger", false}}}); });
    }
  }

  PlanView plan() {
    const LedgerAnswer reply = world.query({"plan", "capacity", "", std::string(kLinear), 0});
    return reply.status == 200 ? rpc::decode<PlanView>(reply.body) : PlanView{};
  }
  // Who took the lock last.
  std::string holder() {
    std::string owner;
    for (const EntryCommitted& entry : world.committed) {
      for (const Command& command : commands_of(entry)) {
        if (const auto* renewed = std::get_if<RenewLock>(&command)) {
          owner = renewed->owner;
        }
      }
    }
    return owner;
  }

  ServicesWorld world;
};

TEST_F(PlannerTest, OneOfThemPlansAgainAndAgain) {
  world.run_for(seconds(10));
  const PlanView first = plan();
  ASSERT_GT(first.generation, 0);
  world.run_for(seconds(10));
  const PlanView later = plan();
  EXPECT_GT(later.generation, first.generation);
  EXPECT_EQ(later.token, first.token);
}

TEST_F(PlannerTest, NobodyAsksForTheLockWhileItsHolderRenewsIt) {
  world.run_for(seconds(60));
  int requests = 0;
  for (const EntryCommitted& entry : world.committed) {
    for (const Command& command : commands_of(entry)) {
      requests += std::holds_alternative<AcquireLock>(command) ? 1 : 0;
    }
  }
  EXPECT_LE(requests, 2);  // both may ask at the start
}

// The ledger stands still for longer than a call may last, from each moment of the first calls on.
class StalledLedger : public PlannerTest, public testing::WithParamInterface<int> {};

TEST_P(StalledLedger, APlannerThatGotTheLockAndNoAnswerDoesNotWaitForTheEndOfItsOwnLease) {
  world.run_for(milliseconds(GetParam()));
  world.host("ledger").pause();
  world.run_for(milliseconds(2100));
  world.host("ledger").resume();
  world.run_for(seconds(7));
  EXPECT_GT(plan().generation, 0);
}
INSTANTIATE_TEST_SUITE_P(From, StalledLedger, testing::Range(0, 16));

TEST_F(PlannerTest, TheOtherTakesOverFromOneThatIsPaused) {
  world.run_for(seconds(10));
  const PlanView before = plan();
  const std::string first = holder();
  world.host(first).pause();
  world.run_for(seconds(20));
  const PlanView after = plan();
  EXPECT_NE(holder(), first);
  EXPECT_GT(after.token, before.token);
  EXPECT_GT(after.generation, before.generation);
  world.host(first).resume();
  world.run_for(seconds(10));
  EXPECT_GE(plan().token, after.token);
  EXPECT_GT(plan().generation, after.generation);
}

}  // namespace
}  // namespace lottery_test
