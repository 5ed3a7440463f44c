// Purchases by card, each with the built-in bank and with the payment provider.
#include "tests/driver/lottery.h"

namespace driver {
namespace {

using Amounts = std::vector<std::int64_t>;

class Purchase : public testing::TestWithParam<bool> {};
INSTANTIATE_TEST_SUITE_P(With, Purchase, testing::Bool(),
                         [](const auto& it) { return it.param ? "Provider" : "Bank"; });

TEST_P(Purchase, IsChargedOnceAfterALostResponseAndACrashOfTheLeader) {
  Lottery lottery({.tickets = 1, .provider = GetParam()});
  Buyer& ada = lottery.add_buyer();
  lottery.drop_next_response(Call::charge);
  ada.buy(1);
  lottery.crash(lottery.leader());
  lottery.run_until_idle();
  EXPECT_EQ(lottery.waiting_faults(), 0);
  EXPECT_EQ(lottery.bank().charges_of(ada), Amounts{499});
  EXPECT_EQ(ada.tickets(), 1);
}

TEST_P(Purchase, IsChargedOnceWhateverTheBankDoes) {
  for (const Trouble trouble :
       {Trouble::slow, Trouble::no_responses, Trouble::errors, Trouble::overloaded}) {
    Lottery lottery({.provider = GetParam()});
    lottery.bank().misbehave(trouble, 60s);
    for (int i = 0; i < 6; ++i) {
      lottery.add_buyer().buy(1);
    }
    lottery.run_until_idle();
    for (const Buyer& buyer : lottery.buyers()) {
      EXPECT_EQ(lottery.bank().charges_of(buyer), Amounts(buyer.tickets(), 499));
      EXPECT_TRUE(buyer.tickets() == 1 || GetParam());  // a payment at the provider has a deadline
    }
  }
}

// The first app server stands still until its lease has run out.
TEST(Charge, ThatAnotherAppServerTakesOverIsMadeOnce) {
  Lottery lottery;
  Buyer& ada = lottery.add_buyer();
  lottery.bank().misbehave(Trouble::slow);
  lottery.delay_next_request(Call::charge, 8s);
  ada.buy(1);
  ASSERT_TRUE(lottery.run_until_request(Call::charge));
  const Host first = lottery.caller();
  lottery.pause(first, 20s);
  ASSERT_TRUE(lottery.run_until_request(Call::look_up));
  EXPECT_NE(lottery.caller().name, first.name);
  lottery.run_until_idle();
  EXPECT_EQ(lottery.bank().charges_of(ada), Amounts{499});
  EXPECT_EQ(ada.tickets(), 1);
}

TEST_P(Purchase, OfTheLastTicketGoesToOneOfTwoBuyers) {
  Lottery lottery({.tickets = 1, .provider = GetParam()});
  Buyer& ada = lottery.add_buyer();
  Buyer& bob = lottery.add_buyer();
  ada.buy(1);
  bob.buy(1);
  lottery.run_until_idle();
  EXPECT_EQ(ada.tickets() + bob.tickets(), 1);
  EXPECT_EQ(lottery.bank().charges_of(ada).size(), ada.tickets());
  EXPECT_EQ(lottery.bank().charges_of(bob).size(), bob.tickets());
}

TEST_P(Purchase, ThatIsSubmittedTwiceIsChargedOnce) {
  Lottery lottery({.provider = GetParam()});
  Buyer& ada = lottery.add_buyer();
  ada.submit_twice(1, Twice::same_key);
  ada.submit_twice(2, Twice::two_tabs);
  lottery.run_until_idle();
  EXPECT_EQ(lottery.bank().charges_of(ada), (Amounts{499, 998}));
}

TEST_P(Purchase, SurvivesACrashOfTheAppServerThatChargesIt) {
  Lottery lottery({.provider = GetParam()});
  Buyer& ada = lottery.add_buyer();
  ada.buy(1);
  ASSERT_TRUE(lottery.run_until_response(Call::charge));
  lottery.crash(lottery.caller(), 20s);
  EXPECT_EQ(ada.tickets(), 0);
  lottery.run_until_idle();
  EXPECT_EQ(lottery.bank().charges_of(ada), Amounts{499});
  EXPECT_EQ(ada.tickets(), 1);
}

TEST_P(Purchase, WaitsForABankThatIsCutOffAfterTheCharge) {
  Lottery lottery({.provider = GetParam()});
  Buyer& ada = lottery.add_buyer();
  lottery.bank().misbehave(Trouble::late_news);
  lottery.drop_next_response(Call::charge);
  ada.buy(1);
  ASSERT_TRUE(lottery.run_until_response(Call::charge));
  lottery.partition(lottery.bank());
  lottery.wait(30s);
  EXPECT_EQ(ada.tickets(), 0);
  lottery.run_until_idle();
  EXPECT_EQ(lottery.bank().charges_of(ada), Amounts{499});
  EXPECT_EQ(ada.tickets(), 1);
}

TEST_P(Purchase, WithASecondCardIsChargedOnceAlthoughTheResponseIsLost) {
  Lottery lottery({.provider = GetParam()});
  Buyer& ada = lottery.add_buyer();
  lottery.bank().misbehave(Trouble::late_news);
  ada.buy(1, Pay::declined_card);
  ASSERT_TRUE(lottery.run_until_response(Call::charge));
  lottery.drop_next_response(Call::charge);
  lottery.run_until_idle();
  EXPECT_EQ(lottery.waiting_faults(), 0);
  EXPECT_EQ(lottery.bank().charges_of(ada), Amounts{499});
}

TEST_P(Purchase, KeepsTheLastTicketThroughAPowerCut) {
  Lottery lottery({.tickets = 1, .provider = GetParam(), .replicas = 1});
  Buyer& ada = lottery.add_buyer();
  Buyer& bob = lottery.add_buyer();
  ada.buy(1);
  ASSERT_TRUE(lottery.run_until_response(Call::hold));
  lottery.cut_power(lottery.leader());
  bob.buy(1);
  lottery.run_until_idle();
  EXPECT_EQ(ada.tickets(), 1);
  EXPECT_EQ(bob.tickets(), 0);
}

TEST_P(Purchase, OfFreeTicketsNeedsNoCharge) {
  Lottery lottery({.price = 0, .provider = GetParam()});
  Buyer& ada = lottery.add_buyer();
  ada.buy(2);
  ada.buy(1, Pay::balance);
  lottery.run_until_idle();
  EXPECT_EQ(ada.tickets(), 3);
  EXPECT_EQ(lottery.bank().charges_of(ada), Amounts{});
}

TEST_P(Purchase, KeepsThePriceOfItsReservation) {
  Lottery lottery({.provider = GetParam()});
  Buyer& ada = lottery.add_buyer();
  lottery.delay_next_request(Call::pay, 2s);
  ada.buy(1);
  ASSERT_TRUE(lottery.run_until_response(Call::hold));
  lottery.staff().change_price(800);
  ada.buy(1);
  lottery.run_until_idle();
  EXPECT_EQ(lottery.bank().charges_of(ada), (Amounts{499, 800}));
}

}  // namespace
}  // namespace driver
