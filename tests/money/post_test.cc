// Commands for which the driver has no step of its own.
#include <stdexcept>

#include "tests/driver/lottery.h"

namespace driver {
namespace {

using Outcomes = std::vector<std::string>;

TEST(Limit, RefusesThePaymentThatWouldExceedIt) {
  Lottery lottery({.price = 500});
  Buyer& ada = lottery.add_buyer();
  ada.post(lottery::SetLimit{.kind = "deposits", .days = 1, .amount = 999});
  ada.buy(1);
  ada.buy(1);
  lottery.run_until_idle();
  EXPECT_EQ(ada.outcomes_of(lottery::SetLimit::kType), Outcomes{"ok"});
  EXPECT_EQ(ada.outcomes_of(lottery::Pay::kType), (Outcomes{"ok", "over_limit"}));
  EXPECT_EQ(ada.tickets(), 1);
}

TEST(Break, HoldsAlthoughTheLeaderAndTheBrowserCrash) {
  Lottery lottery;
  Buyer& ada = lottery.add_buyer();
  ada.post(lottery::TakeBreak{.days = 1});
  lottery.crash(lottery.leader());
  lottery.wait(100ms);
  lottery.crash(ada);
  ada.buy(1);
  lottery.run_until_idle();
  EXPECT_EQ(ada.outcomes_of(lottery::Hold::kType), Outcomes{"on_a_break"});
}

TEST(Block, StopsOnlyThatBuyer) {
  Lottery lottery;
  Buyer& ada = lottery.add_buyer();
  Buyer& bob = lottery.add_buyer();
  lottery.staff().post(
      lottery::MarkAccount{.customer = ada.name, .mark = "blocked", .value = "yes"});
  ada.buy(1);
  bob.buy(1);
  lottery.run_until_idle();
  EXPECT_EQ(ada.outcomes_of(lottery::Hold::kType), Outcomes{"barred"});
  EXPECT_EQ(bob.tickets(), 1);
}

TEST(CommandAboutAPurchase, IsFollowedByTheCardOnlyWhileTheTicketsAreHeld) {
  Lottery lottery({.price = 500});
  Buyer& ada = lottery.add_buyer();
  lottery.staff().correct_balance(ada, 500);
  lottery.drop_next_response(Call::spend);
  ada.buy(1, lottery::Spend{});
  ada.buy(2, lottery::Spend{});
  ada.buy(3, lottery::Cancel{});
  lottery.run_until_idle();
  EXPECT_EQ(ada.outcomes_of(lottery::Spend::kType), (Outcomes{"ok", "no_funds"}));
  EXPECT_EQ(lottery.bank().charges_of(ada), std::vector<std::int64_t>{1000});
  EXPECT_EQ(ada.tickets(), 3);
}

TEST(Post, IsTranscribedAsItWasWritten) {
  std::vector<std::string> steps;
  Lottery lottery({}, [&](const std::string& step) { steps.push_back(step); });
  Buyer& ada = lottery.add_buyer();
  steps.clear();
  ada.buy(2, lottery::Spend{});
  lottery.staff().post(lottery::SetRule{.rule = "verified_only", .value = 0});
  EXPECT_EQ(
      steps,
      (std::vector<std::string>{
          "ada.buy(2, lottery::Spend{});",
          R"(lottery.staff().post(lottery::SetRule{.rule = "verified_only", .value = 0});)"}));
}

TEST(Post, RefusesACommandThatAnotherStepIsMeantFor) {
  Lottery lottery;
  Buyer& ada = lottery.add_buyer();
  EXPECT_THROW(ada.post(lottery::Spend{}), std::invalid_argument);
  EXPECT_THROW(ada.post(lottery::Withdraw{.amount = 1, .account = "a"}), std::invalid_argument);
  EXPECT_THROW(ada.buy(1, lottery::TakeBreak{.days = 1}), std::invalid_argument);
}

}  // namespace
}  // namespace driver
