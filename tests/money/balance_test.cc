// Refunds, prizes and payouts, each with the built-in bank and with the payment provider.
#include "tests/driver/lottery.h"

namespace driver {
namespace {

using Amounts = std::vector<std::int64_t>;

class Balance : public testing::TestWithParam<bool> {};
INSTANTIATE_TEST_SUITE_P(With, Balance, testing::Bool(),
                         [](const auto& it) { return it.param ? "Provider" : "Bank"; });

TEST_P(Balance, GetsThePriceOfSeveralTicketsBackOnce) {
  Lottery lottery({.price = 506, .provider = GetParam()});
  Buyer& ada = lottery.add_buyer();
  lottery.staff().correct_balance(ada, 1012);
  ada.buy(2, Pay::balance);
  lottery.run_until_idle();
  EXPECT_EQ(ada.balance(), 0);
  lottery.staff().refund(ada);
  lottery.staff().refund(ada);
  EXPECT_EQ(ada.balance(), 1012);
}

TEST_P(Balance, IsPaidOutOnceAlthoughTheResponseIsLost) {
  Lottery lottery({.provider = GetParam()});
  Buyer& ada = lottery.add_buyer();
  lottery.staff().correct_balance(ada, 1000);
  lottery.drop_next_response(Call::payout);
  ada.withdraw(700, Payout::sent_twice);
  ada.withdraw(301);
  lottery.run_until_idle();
  EXPECT_EQ(lottery.waiting_faults(), 0);
  EXPECT_EQ(lottery.bank().payouts_of(ada), Amounts{700});
  EXPECT_EQ(ada.balance(), 300);
}

TEST_P(Balance, GetsAPayoutToAWrongAccountBack) {
  Lottery lottery({.provider = GetParam()});
  Buyer& ada = lottery.add_buyer();
  lottery.staff().correct_balance(ada, 1000);
  ada.withdraw(1000, Payout::wrong_account);
  ASSERT_TRUE(lottery.run_until_response(Call::withdraw));
  lottery.run_until_idle();
  EXPECT_EQ(lottery.bank().payouts_of(ada), Amounts{});
  EXPECT_EQ(ada.balance(), 1000);
}

TEST_P(Balance, GetsThePrizeOfTheOnlyTicket) {
  Lottery lottery({.price = 400, .provider = GetParam(), .sale_s = 10});
  Buyer& ada = lottery.add_buyer();
  ada.buy(1);
  lottery.run_until_drawn();
  EXPECT_EQ(ada.balance(),
            100);  // half of the price is the pool, and the first prize is half of the pool
}

TEST(Refund, ReachesTheCardOnceAlthoughTheResponseIsLost) {
  Lottery lottery({.provider = true});
  Buyer& ada = lottery.add_buyer();
  ada.buy(2);
  lottery.run_until_idle();
  lottery.drop_next_response(Call::refund);
  lottery.staff().refund(ada);
  lottery.run_until_idle();
  EXPECT_EQ(lottery.waiting_faults(), 0);
  EXPECT_EQ(lottery.bank().refunds_of(ada), Amounts{998});
  EXPECT_EQ(ada.balance(), 0);
}

TEST(Refund, ThatFailsGoesToTheBalance) {
  Lottery lottery({.provider = true});
  Buyer& ada = lottery.add_buyer();
  lottery.bank().misbehave(Trouble::failing_refunds);
  ada.buy(1);
  lottery.run_until_idle();
  lottery.staff().refund(ada);
  lottery.wait(30s);
  lottery.run_until_idle();
  EXPECT_EQ(ada.balance(), 499);
}

TEST(Refund, FollowsAChargeThatComesAfterTheClose) {
  Lottery lottery;
  Buyer& ada = lottery.add_buyer();
  lottery.delay_next_request(Call::charge, 2s);
  ada.buy(1);
  ASSERT_TRUE(lottery.run_until_request(Call::charge));
  lottery.staff().close_sale();
  lottery.wait(5s);
  EXPECT_EQ(ada.tickets(), 0);
  EXPECT_EQ(lottery.bank().refunds_of(ada), Amounts{499});
}

TEST(PayoutInDoubt, IsReturnedByStaff) {
  Lottery lottery({.balance = 700, .provider = true});
  Buyer& ada = lottery.add_buyer();
  lottery.bank().misbehave(Trouble::no_funds);
  lottery.bank().misbehave(Trouble::errors);
  ada.withdraw(700);
  lottery.wait(60s);
  EXPECT_EQ(ada.balance(), 0);
  lottery.run_until_idle();
  EXPECT_TRUE(lottery.bank().payouts_of(ada).empty());
  EXPECT_EQ(ada.balance(), 700);
}

}  // namespace
}  // namespace driver
