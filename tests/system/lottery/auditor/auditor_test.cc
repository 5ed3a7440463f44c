// The auditor's journal: complete and in order, also when he crashes in between.
#include "system/lottery/auditor/auditor.h"

#include <gtest/gtest.h>

#include "system/lottery/ledger/ledger_node.h"
#include "tests/system/lottery/services_world.h"

namespace lottery_test {
namespace {

class AuditorTest : public testing::Test {
 protected:
  AuditorTest() {
    world.add("ledger", [](env::Env& env) { return LedgerNode::start(env, {{opening()}}); });
    world.add("auditor", [](env::Env& env) {
      return Auditor::start(env, {{{1, "ledger", false}}});
    });
    world.run_for(seconds(5));
  }
  // Each closed draw is one notification.
  void announce(const std::string& draw) {
    world.insist(OpenDraw{draw, "s", 1, 1, 9'000'000'000'000'000, 1'000'000});
    world.insist(CloseDraw{draw});
  }
  std::int64_t acknowledged() {
    std::int64_t sequence = 0;
    for (const EntryCommitted& entry : world.committed) {
      for (const Command& command : commands_of(entry)) {
        if (const auto* done = std::get_if<AckOutbox>(&command)) {
          sequence = done->sequence;
        }
      }
    }
    return sequence;
  }

  ServicesWorld world;
};

TEST_F(AuditorTest, WritesAndThenAcknowledges) {
  announce("a");
  announce("b");
  world.run_for(seconds(15));
  ASSERT_EQ(world.kept.size(), 2u);
  EXPECT_EQ(world.kept[0].sequence, 1);
  EXPECT_EQ(world.kept[1].topic, "draw:b");
  EXPECT_EQ(acknowledged(), 2);
}

TEST_F(AuditorTest, GoesOnAfterTheLastOneInHisJournal) {
  announce("a");
  world.run_for(seconds(15));
  world.host("auditor").stop(simnet::StopKind::power);
  announce("b");
  world.host("auditor").boot();
  world.run_for(seconds(15));
  ASSERT_EQ(world.kept.size(), 3u);
  EXPECT_EQ(world.kept[1].sequence, 1);  // told again
  EXPECT_EQ(world.kept[2].sequence, 2);
  EXPECT_EQ(acknowledged(), 2);
}

// One read returns a hundred at most, and the rounds are seconds apart.
TEST_F(AuditorTest, ReadsOnAtOnceWhenThereIsMore) {
  world.host("auditor").stop(simnet::StopKind::power);
  constexpr int kDraws = 450;
  for (int i = 0; i < kDraws; ++i) {
    announce("d" + std::to_string(i));
  }
  world.host("auditor").boot();
  world.run_for(seconds(1));
  EXPECT_EQ(world.kept.size(), static_cast<std::size_t>(kDraws));
}

// Reads go to learners first, and one that gets no entries any more still answers.
TEST(AuditorAmongReplicas, PassesOverALearnerThatIsCutOff) {
  ServicesWorld world;
  const LedgerMembers members{{1, "ledger", false}, {2, "reader", true}};
  for (const LedgerMember& member : members) {
    world.add(member.host,
              [=](env::Env& env) { return LedgerNode::start(env, {{}, member.id, members}); });
  }
  world.add("auditor", [=](env::Env& env) { return Auditor::start(env, {members}); });
  world.run_for(seconds(10));
  simnet::LinkRule cut;
  cut.from = {world.host("ledger").id()};
  cut.to = {world.host("reader").id()};
  cut.block = true;
  world.world.network().add_rule(cut);
  world.insist(OpenDraw{"a", "s", 1, 1, 9'000'000'000'000'000, 1'000'000});
  world.insist(CloseDraw{"a"});
  world.run_for(seconds(9));
  EXPECT_EQ(world.kept.size(), 1u);
}

}  // namespace
}  // namespace lottery_test
