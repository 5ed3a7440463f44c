// What the driver itself promises.
#include <gtest/gtest-spi.h>

#include <filesystem>

#include "faults/input.h"
#include "tests/driver/commands.h"
#include "tests/support/folder.h"
#include "traces/lottery/lottery_system.h"

namespace driver {
namespace {

// Tests write their traces below the working directory.
class Driver : public testing::Test {
 protected:
  Driver() { std::filesystem::current_path(folder_.path()); }
  ~Driver() override { std::filesystem::current_path(before_); }

 private:
  std::filesystem::path before_ = std::filesystem::current_path();
  support::Folder folder_;
};

TEST_F(Driver, WritesItsStepsAsCode) {
  std::string code;
  Lottery lottery({.tickets = 1, .game = Game::pick},
                  [&](const std::string& line) { code += line + "\n"; });
  Buyer& ada = lottery.add_buyer();
  lottery.delay_next_request(Call::charge, 250ms);
  ada.buy(1, Pay::declined_card);
  lottery.crash(lottery.leader(), 2s);
  lottery.staff().correct_balance(ada, -5);
  EXPECT_EQ(code,
            "Lottery lottery({.tickets = 1, .game = Game::pick});\n"
            "Buyer& ada = lottery.add_buyer();\n"
            "lottery.delay_next_request(Call::charge, 250ms);\n"
            "ada.buy(1, Pay::declined_card);\n"
            "lottery.crash(lottery.leader(), 2s);\n"
            "lottery.staff().correct_balance(ada, -5);\n");
}

TEST_F(Driver, KnowsEachCallOfBothPaths) {
  for (const bool provider : {false, true}) {
    Lottery lottery({.provider = provider});
    Buyer& ada = lottery.add_buyer();
    lottery.bank().misbehave(Trouble::late_news, 300s);
    lottery.staff().correct_balance(ada, 1000);
    for (int call = 0; call <= static_cast<int>(Call::withdraw); ++call) {
      lottery.drop_next_response(static_cast<Call>(call));
    }
    ada.buy(1, Pay::balance);
    ada.buy(1);
    ada.withdraw(1);
    lottery.run_until_idle();
    lottery.delay_next_request(Call::charge, 3s);
    ada.buy(1, Pay::impatiently);  // so the charge is refunded
    ASSERT_TRUE(lottery.run_until_request(Call::charge));
    lottery.staff().close_sale();
    lottery.run_until_idle();
    lottery.staff().refund(ada);
    lottery.run_until_idle();
    EXPECT_EQ(lottery.waiting_faults(), 0) << "provider: " << provider;
  }
}

TEST_F(Driver, KnowsTheCallsOfTheProvidersPage) {
  Lottery lottery({.provider = true, .on_page = true});
  lottery.bank().misbehave(Trouble::late_news, 300s);
  lottery.drop_next_response(Call::charge);
  lottery.drop_next_response(Call::look_up);
  lottery.add_buyer().buy(1);
  lottery.run_until_idle();
  EXPECT_EQ(lottery.waiting_faults(), 0);
}

// The bank has charged, and the ledger does not know of it while the fault lasts.
TEST_F(Driver, KeepsTheOutcomeOfAChargeFromTheLedger) {
  const std::vector<std::function<void(Lottery&)>> faults{
      [](Lottery& it) { it.cut_off_callee_after(Call::charge, 10s); },
      [](Lottery& it) { it.crash_caller_after(Call::charge, 10s); },
      [](Lottery& it) { it.fail_most(Calls::bank_writes, 10s); }};
  for (const auto& add_fault : faults) {
    Lottery lottery;
    Buyer& ada = lottery.add_buyer();
    lottery.bank().misbehave(Trouble::late_news, 300s);
    add_fault(lottery);
    ada.buy(1);
    ASSERT_TRUE(lottery.run_until_response(Call::charge));
    lottery.wait(100ms);
    EXPECT_EQ(lottery.bank().charges_of(ada).size(), 1);
    EXPECT_EQ(ada.tickets(), 0);
    lottery.run_until_idle();
    EXPECT_EQ(ada.tickets(), 1);
  }
}

TEST_F(Driver, CrashesTheCalleeOfACall) {
  Lottery lottery;
  Buyer& ada = lottery.add_buyer();
  lottery.crash_callee_after(Call::charge, 5s);
  ada.buy(1);
  ada.buy(1);
  lottery.wait(4s);
  EXPECT_EQ(lottery.bank().charges_of(ada).size(), 1);
  lottery.run_until_idle();
  EXPECT_EQ(ada.tickets(), 2);
}

TEST_F(Driver, CountsAFaultWhoseCallHasNotCome) {
  Lottery lottery;
  lottery.drop_next_request(Call::payout);
  EXPECT_FALSE(lottery.run_until_request(Call::payout));
  EXPECT_EQ(lottery.waiting_faults(), 1);
}

TEST_F(Driver, KeepsAPartitionUntilItIsHealed) {
  Lottery lottery;
  Buyer& ada = lottery.add_buyer();
  const Host first = lottery.leader();
  lottery.partition(first);
  lottery.partition(ada);
  ada.buy(1);
  lottery.wait(20s);
  EXPECT_NE(lottery.leader().name, first.name);
  EXPECT_EQ(ada.tickets(), 0);
  lottery.heal();
  lottery.wait(20s);
  EXPECT_EQ(ada.tickets(), 1);
}

TEST_F(Driver, FailsTheTestIfTheLotteryIsStuck) {
  using Reporter = testing::ScopedFakeTestPartResultReporter;
  testing::TestPartResultArray failures;
  {
    const Reporter reporter(Reporter::INTERCEPT_ALL_THREADS, &failures);
    Lottery lottery;
    Buyer& ada = lottery.add_buyer();
    lottery.pause(ada, 1h);
    ada.buy(1);
    lottery.run_until_idle();
  }
  ASSERT_GT(failures.size(), 0);
  EXPECT_NE(std::string(failures.GetTestPartResult(0).message()).find("user-1 first"),
            std::string::npos);
}

TEST_F(Driver, SavesATraceThatMakesTheSameMoneyMove) {
  {
    Lottery lottery({.sale_s = 30});
    Buyer& ada = lottery.add_buyer();
    lottery.staff().correct_balance(ada, 700);
    lottery.drop_next_response(Call::charge);
    ada.buy(2);
    lottery.partition(lottery.leader());
    lottery.wait(3s);
    ada.withdraw(700);
    lottery.finish();
    EXPECT_EQ(lottery.faults_injected(), 2);
    EXPECT_EQ(lottery.bank().payouts_of(ada), std::vector<std::int64_t>{700});
    lottery.save_trace();
  }
  const auto system = cli::lottery_system("drawproof");
  const traces::Trace trace =
      system->read("findings/tests/Driver.SavesATraceThatMakesTheSameMoneyMove.json");
  const runs::Played played = system->play({.trace = trace});
  EXPECT_EQ(played.trace.verdict.digest, trace.verdict.digest);
  EXPECT_EQ(played.counted.struck.size(), 2);
  EXPECT_GT(played.counted.probes.at("command.record_payout"), 0);
}

TEST_F(Driver, RefusesOptionsAndStepsThatCannotBe) {
  EXPECT_THROW(Lottery({.replicas = 2}), faults::InputError);
  Lottery lottery;
  EXPECT_THROW(lottery.add_buyer().buy(0), std::out_of_range);
  EXPECT_NONFATAL_FAILURE(lottery.bank().misbehave(Trouble::disputes), "needs .provider = true");
  lottery.finish();
  EXPECT_THROW(lottery.wait(1s), std::logic_error);
}

TEST_F(Driver, ShrinksAFailedExpectationToTheStepsThatItNeeds) {
  const std::vector<Command> commands{
      {1, [](Buyer& buyer, Count tickets) { buyer.buy(tickets); }},
      {1, [](Lottery& it, Host host) { it.crash(host); }},
      {1, [](Lottery& it, Duration duration) { it.wait(duration); }}};
  testing::internal::CaptureStdout();
  EXPECT_NONFATAL_FAILURE(
      check_sequences(100, commands, [](Lottery& it) { EXPECT_EQ(it.tickets_sold(), 0); }),
      "the test above");
  const std::string output = testing::internal::GetCapturedStdout();
  EXPECT_NE(output.find("TEST(Regression, Shrunk) {\n"
                        "  Lottery lottery;\n"
                        "  Buyer& ada = lottery.add_buyer();\n"
                        "  ada.buy(1, Pay::card);\n"
                        "}\n"),
            std::string::npos)
      << output;
}

}  // namespace
}  // namespace driver
