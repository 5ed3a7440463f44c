// The lottery never oversells and never charges twice, whatever buyers and staff do, and whatever
// fails meanwhile. RapidCheck draws sequences of these commands, and the arguments of each command
// by their types.
#include "tests/driver/commands.h"

namespace driver {
namespace {

const std::vector<Command> kCommands{
    // The number is a weight.
    {32, [](Buyer& buyer, Count tickets, Pay pay) { buyer.buy(tickets, pay); }},
    {8, [](Buyer& buyer, Count tickets, Twice how) { buyer.submit_twice(tickets, how); }},
    {5, [](Buyer& buyer, Amount amount, Payout how) { buyer.withdraw(amount, how); }},
    {3, [](Buyer& buyer, Payout how) { buyer.withdraw(buyer.balance(), how); }},
    {1,
     [](Buyer& buyer, Amount amount) {
       buyer.post(lottery::SetLimit{.kind = "deposits", .days = 1, .amount = amount});
     }},
    {1, [](Buyer& buyer) { buyer.post(lottery::TakeBreak{.days = 1}); }},

    {10, [](Lottery& it, Buyer& buyer) { it.staff().refund(buyer); }},
    {5,
     [](Lottery& it, Buyer& buyer, Amount amount) { it.staff().correct_balance(buyer, amount); }},
    {6,
     [](Lottery& it, Buyer& buyer, Amount amount) { it.staff().decide_disputes(buyer, amount); }},
    {2, [](Lottery& it, Amount price) { it.staff().change_price(price); }},
    {1, [](Lottery& it) { it.staff().close_sale(); }},

    {3, [](Lottery& it, Host host, Duration down) { it.crash(host, down); }},
    {3, [](Lottery& it, Host host) { it.cut_power(host); }},
    {2, [](Lottery& it, Host host) { it.partition(host); }},
    {2, [](Lottery& it) { it.heal(); }},
    {4, [](Lottery& it, Calls calls, Outage outage) { it.fail_most(calls, outage); }},
    {4, [](Lottery& it, Call call) { it.drop_next_response(call); }},
    {4, [](Lottery& it, Call call, Duration delay) { it.delay_next_request(call, delay); }},
    {2, [](Lottery& it, Call call) { it.crash_caller_after(call); }},
    {2, [](Lottery& it, Call call, Outage down) { it.crash_callee_after(call, down); }},
    {4, [](Lottery& it, Call call, Outage outage) { it.cut_off_callee_after(call, outage); }},
    {7, [](Lottery& it, Trouble trouble) { it.bank().misbehave(trouble); }},
    {6, [](Lottery& it, Habit habit) { it.bank().misbehave(habit.trouble, 1h); }},

    {12, [](Lottery& it, Duration duration) { it.wait(duration); }},
    {5, [](Lottery& it, Call call) { it.run_until_request(call); }},
    {5, [](Lottery& it) { it.run_until_idle(); }},
    {3, [](Lottery& it) { it.run_until_drawn(); }},
};

// All other properties are checked in the background.
void expect_promises(Lottery& lottery) {
  for (const auto& [draw, sold] : lottery.tickets_sold_by_draw()) {
    EXPECT_LE(sold, lottery.options().tickets) << draw << " is oversold";
  }
  for (const auto& [purchase, charges] : lottery.bank().charges_by_purchase()) {
    EXPECT_EQ(charges, 1) << purchase << " is charged twice";
  }
  for (const Buyer& buyer : lottery.buyers()) {
    EXPECT_LE(lottery.bank().charges_of(buyer).size(), buyer.orders()) << "a duplicate is charged";
  }
}

TEST(Money, NeverOversellsOrChargesTwice) { check_sequences(150, kCommands, expect_promises); }

}  // namespace
}  // namespace driver
