// Commands that are each within their bounds, and together would overflow a total.
#include <gtest/gtest.h>

#include "system/lottery/ledger/ledger_node.h"
#include "tests/system/lottery/rules/drawn.h"
#include "tests/system/lottery/services_world.h"

namespace lottery_test {
namespace {

class HeadroomTest : public testing::Test {
 protected:
  HeadroomTest() {
    world.add("ledger", [](env::Env& env) { return LedgerNode::start(env, {{opening()}}); });
    world.run_for(seconds(1));
  }

  // In one call, so that all are judged before the first is applied. Returns how many were taken.
  std::int64_t propose_at_once(const Proposals& commands) {
    std::int64_t taken = 0;
    for (const auto& answer : rpc::unpack<LedgerAnswers>(world.frame(encode_call(commands)))) {
      taken += answer.status < 300 ? 1 : 0;
      EXPECT_TRUE(answer.status < 300 || answer.body.find("books_full") != std::string::npos)
          << answer.body;
    }
    return taken;
  }

  // Each has a reserve of 10^16, and 923 of them are more than 63 bits hold.
  std::int64_t open_dear_draws(int count) {
    OpenDraw draw = opening_of("", numbered({{"last", 1, kPrizeMax, 0}}), 100);
    Proposals commands;
    for (int i = 0; i < count; ++i) {
      draw.draw = "dear-" + std::to_string(++draws_);
      draw.commitment = hex_of(sha256(draw.draw));
      commands.emplace_back(draw);
    }
    return propose_at_once(commands);
  }

  ServicesWorld world;

 private:
  int draws_ = 0;
};

TEST_F(HeadroomTest, CommandsThatComeTogetherCountTogether) {
  EXPECT_EQ(open_dear_draws(950), 100);
}

TEST_F(HeadroomTest, NothingBeginsInFullBooksButWhatIsUnderWayEnds) {
  const auto held = [&](const std::string& key) {
    return rpc::decode<PurchaseView>(world.insist(Hold{"ann", key, "d", "s", 1, 0}).body).purchase;
  };
  const std::string paying = held("first");
  const std::string late = held("second");
  ASSERT_EQ(propose_at_once({Pay{"ann", "pay", paying, "card"}}), 1);
  EXPECT_EQ(open_dear_draws(60), 60);
  EXPECT_EQ(open_dear_draws(60), 40);
  world.restart("ledger", simnet::StopKind::power);
  world.run_for(seconds(2));

  EXPECT_EQ(open_dear_draws(1), 0);
  EXPECT_EQ(propose_at_once({Pay{"ann", "pay-late", late, "card"},
                             CorrectBalance{"ann", "gift", 1, "sam", "why not"}}),
            0);
  EXPECT_EQ(propose_at_once({RecordCharge{paying, "charge-" + paying + "-1", "captured"}}), 1);
  EXPECT_EQ(propose_at_once({Cancel{"ann", "cancel", late}}), 1);
}

TEST_F(HeadroomTest, TheRowsOfAProviderAreNotBookedWithoutEnd) {
  constexpr int kRows = 100;
  std::int64_t settled = 0;
  for (int round = 0; round < 11; ++round) {
    Proposals strays;
    Proposals settling;
    for (int i = 0; i < kRows; ++i) {
      const std::string row = "txn_" + std::to_string((round * kRows) + i);
      strays.emplace_back(RecordStray{row, "charge", "", "", kMaxMovement});
      settling.emplace_back(SettleStray{row, "", "sam", "ours"});
    }
    ASSERT_EQ(propose_at_once(strays), kRows);
    settled += propose_at_once(settling);
  }
  EXPECT_EQ(settled, 1000);
}

}  // namespace
}  // namespace lottery_test
