#include "system/lottery/payments/live_key.h"

#include <gtest/gtest.h>

#include "system/lottery/ledger/ledger_node.h"
#include "tests/system/lottery/services_world.h"

namespace lottery_test {
namespace {

env::awaitable<void> keep_admission(env::awaitable<bool> admission, std::optional<bool>* result) {
  *result = co_await std::move(admission);
}

class LiveKey : public testing::Test {
 protected:
  LiveKey() {
    world.add("ledger", [](env::Env& env) { return LedgerNode::start(env, {{opening()}}); });
  }

  // As a server with such a key starts.
  bool admits(KeyTerms key) {
    std::optional<bool> result;
    env::spawn(world.probe(), keep_admission(admit_key(&world.probe(), &ledger, key), &result));
    EXPECT_TRUE(world.run_until([&] { return result.has_value(); }));
    return result.value_or(false);
  }
  // A draw that closes leaves a notification, as a sale does.
  void play() { world.insist(CloseDraw{"d"}); }

  ServicesWorld world;
  LedgerClient ledger{world.probe(), LedgerMembers{{1, "ledger", false}}};
};

TEST_F(LiveKey, IsAdmittedToANewLotteryAndAtEachLaterStart) {
  EXPECT_TRUE(admits({.is_live = true}));
  play();
  EXPECT_TRUE(admits({.is_live = true}));
}

TEST_F(LiveKey, IsRefusedAfterTheBuiltInBankUnlessTheOperatorSaysSoOnce) {
  play();
  EXPECT_FALSE(admits({.is_live = true}));
  EXPECT_TRUE(admits({.is_live = true, .keeps_play_money = true}));
  EXPECT_TRUE(admits({.is_live = true}));
}

TEST_F(LiveKey, IsNeverFollowedByATestKeyOnceMoneyMayHaveMoved) {
  EXPECT_TRUE(admits({.is_live = true}));
  play();
  EXPECT_FALSE(admits({.is_live = false, .keeps_play_money = true}));
  EXPECT_TRUE(admits({.is_live = true}));
}

TEST_F(LiveKey, IsRefusedAfterATestKeyThatHasFollowedALiveOne) {
  world.insist(PaymentOptions().terms);
  EXPECT_TRUE(admits({.is_live = true}));
  EXPECT_TRUE(admits({.is_live = false}));
  play();
  EXPECT_FALSE(admits({.is_live = true, .has_live_mark = true}));
}

TEST_F(LiveKey, IsAdmittedByTheMarkOfAnOlderReleaseOnlyIfAProviderWasUsed) {
  play();
  EXPECT_FALSE(admits({.is_live = true, .has_live_mark = true}));
  world.insist(PaymentOptions().terms);
  EXPECT_TRUE(admits({.is_live = true, .has_live_mark = true}));
}

}  // namespace
}  // namespace lottery_test
