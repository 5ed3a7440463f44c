// `drawproof bank` as a machine of a trial, with the curl of this machine as the checkout.
#include "traces/trial/bank.h"
#include "tests/support/directories.h"

#include <gtest/gtest.h>

#include "traces/trial/holds.h"

namespace bank_test {
namespace {

class Checkout : public trial::Scene {
 public:
  Checkout(trial::Run& run, const std::string& header) : run_(run) {
    trial::add_bank(run, support::build_directory() + "/drawproof",
                    {"--faults", "charged_then_silent=60"});
    guests::Program curl{
        .file = "/usr/bin/curl",
        .arguments = {"--silent", "--max-time", "2", "--retry", "9", "--retry-delay", "1",
                      "--retry-all-errors", "--user", "sk_test_1:", "--header", header, "--data",
                      "amount=1200&currency=eur&payment_method=pm_card_visa&confirm=true",
                      "--write-out", "\\n", "http://bank:12111/v1/payment_intents"},
        .restart = guests::Restart::never,
        .environment = std::vector<std::string>()};
    run.add({.name = "shop",
             .program = trial::guest(run, curl,
                                     [this](simnet::Host&, const std::string& line) {
                                       if (line.find("\"succeeded\"") != line.npos) {
                                         run_.reached("paid");
                                       }
                                     }),
             .spared = true});
  }

 private:
  trial::Run& run_;
};

trial::Trial checkout_with(const std::string& header) {
  return {.name = "checkout",
          .begin = [header](trial::Run& run) { return std::make_unique<Checkout>(run, header); },
          .lasts = std::chrono::seconds(20),
          .calm = std::chrono::seconds(20),
          .sometimes = {{"paid", 50}}};
}

TEST(BankInATrial, ACheckoutThatRepeatsUnderOneKeyHolds) {
  EXPECT_TRUE(trial::holds(checkout_with("Idempotency-Key: order-1"), 1, 6));
}

TEST(BankInATrial, OneThatRepeatsWithoutAKeyPaysTwice) {
  const trial::Swept swept = trial::sweep(checkout_with("Accept: */*"), {.first = 1, .last = 6});
  ASSERT_EQ(swept.findings.size(), 1U);
  EXPECT_NE(swept.findings.front().message.find("Paid twice: 12.00 eur"), std::string::npos)
      << swept.findings.front().message;
}

}  // namespace
}  // namespace bank_test
