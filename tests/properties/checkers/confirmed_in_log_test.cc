// S84 on pages that confirm something, with and without it in the log.
#include <gtest/gtest.h>

#include "system/lottery/protocol/player_events.h"
#include "system/lottery/protocol/sha256.h"
#include "tests/properties/checkers/stage.h"

namespace properties::confirmed_in_log_test {
namespace {

lottery::Command note(const std::string& id, const std::string& data) {
  return lottery::SessionPut{std::string(lottery::kRegistrar), id, 1, data};
}

// `stored` is committed between the request and its answer.
bool holds_for_account(const char* deed, const std::vector<lottery::Command>& stored) {
  Stage stage;
  stage.emit(lottery::AccountAsked{"ada", 0, deed});
  for (const lottery::Command& command : stored) {
    stage.apply({command});
  }
  stage.emit(lottery::AccountAnswered{"ada", 0, "", "a-login", {"ab-cd"}});
  return stage.oracle.property("S84").holds();
}

bool holds_for_page(const char* form, const char* news,
                    const std::vector<lottery::Command>& stored) {
  Stage stage;
  stage.emit(lottery::PlayerOrdered{"ada", form, ""});
  for (const lottery::Command& command : stored) {
    stage.apply({command});
  }
  stage.emit(
      lottery::PlayerRead{"ada", "/limits", 200, form, "key", std::string("Status: ") + news});
  return stage.oracle.property("S84").holds();
}

TEST(ConfirmedInLog, AnAccountOrPasswordMustBeStored) {
  for (const char* const deed : {"sign-up", "password"}) {
    EXPECT_TRUE(holds_for_account(deed, {note("account-ada", "hash")})) << deed;
    EXPECT_FALSE(holds_for_account(deed, {note("account-eve", "hash")})) << deed;
  }
}

TEST(ConfirmedInLog, TheSecondFactorMustBeAsThePageSays) {
  const lottery::Command on = note("guard-ada", R"({"salt": "s"})");
  const lottery::Command off = note("guard-ada", R"({"salt": ""})");
  const lottery::Command password = note("account-ada", "hash");
  EXPECT_TRUE(holds_for_account("factor", {on}));
  EXPECT_FALSE(holds_for_account("factor", {off}));
  EXPECT_TRUE(holds_for_account("no-factor", {off}));
  EXPECT_FALSE(holds_for_account("no-factor", {on}));
  EXPECT_TRUE(holds_for_account("recover", {password, off}));
  EXPECT_FALSE(holds_for_account("recover", {password, on}));
}

TEST(ConfirmedInLog, TheRecoveryCodesMustBeThoseOfThePage) {
  const auto codes = [](const char* code) {
    return note("guard-ada", R"({"codes": [")" + lottery::hex_of(lottery::sha256(code)) + R"("]})");
  };
  EXPECT_TRUE(holds_for_account("codes", {codes("abcd")}));
  EXPECT_FALSE(holds_for_account("codes", {codes("abce")}));
}

TEST(ConfirmedInLog, ABreakLimitOrPayoutMustHaveBeenAccepted) {
  const lottery::Command pause = lottery::TakeBreak{"ada", "key", 1};
  EXPECT_TRUE(holds_for_page("/breaks", "Your break has begun.", {pause}));
  EXPECT_FALSE(holds_for_page("/breaks", "Your break has begun.", {}));
  EXPECT_FALSE(holds_for_page("/limits", "Your limit holds from now on.", {pause}));
  EXPECT_FALSE(holds_for_page("/payouts", "Your payout is accepted.",
                              {lottery::Withdraw{"ada", "key", 100, "acct_1"}}));
}

}  // namespace
}  // namespace properties::confirmed_in_log_test
