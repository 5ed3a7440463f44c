// The explanations of planted bugs about money (traces/lottery/trail).
#include <algorithm>
#include <filesystem>
#include <regex>

#include "tests/support/directories.h"
#include "tests/traces/lossy.h"
#include "traces/lottery/trail/rows.h"

namespace cli_test {
namespace {

class MoneyTrail : public testing::Test {
 protected:
  void SetUp() override {
    if (!std::filesystem::exists(with_bug("M25"))) {
      GTEST_SKIP() << "the target `bugs` was not built";
    }
  }

  static std::string with_bug(const std::string& id) {
    return support::build_directory() + "/bugs/drawproof-" + id;
  }

  // The patterns must match in this order. A line break counts as a space.
  void expect_explained(const std::string& bug, const std::vector<std::string>& arguments,
                        const std::vector<std::string>& patterns) {
    const std::string out = run_program(with_bug(bug), arguments, 0, {}, {folder_.path(), ""}).out;
    const std::size_t begin = out.find("\n\n", out.find("The rows that it concerns"));
    ASSERT_NE(begin, std::string::npos) << out;
    const std::string steps = out.substr(begin + 2, out.find("\n\n", begin + 2) - begin - 1);
    EXPECT_LE(std::ranges::count(steps, '\n'), 25) << out;
    std::string rest = std::regex_replace(steps, std::regex(R"(\s+)"), " ");
    for (const std::string& pattern : patterns) {
      std::smatch match;
      ASSERT_TRUE(std::regex_search(rest, match, std::regex(pattern))) << pattern << "\n" << out;
      rest = match.suffix();
    }
  }

  static std::vector<std::string> explain(const std::string& trace) {
    return {"explain", "--budget", "0", support::source_directory() + "/traces/corpus/" + trace};
  }

  Folder folder_;
};

TEST_F(MoneyTrail, KeysAreShownUpToWhereTheyDiffer) {
  expect_explained("M25", explain("M25-fresh-key-per-try.json"),
                   {R"(POST /v1/charges, key charge-p[\d.]+-1 \{[^}]*\} → no answer)",
                    R"(POST /v1/charges, key charge-p[\d.]+-1-2 )"});
}

TEST_F(MoneyTrail, AnOversellShowsTheStockAfterEachHold) {
  expect_explained("M15", explain("M15-holds-not-counted.json"),
                   {"capacity=3", "hold draw-1 .*; 0 free", "hold draw-1 .*; -1 free"});
}

TEST_F(MoneyTrail, AnOversellOfOneNumberShowsOnlyItsHolds) {
  run_program(with_bug("G01"),
              {"run", "--scenario", "numbers_rush", "--explain", "0", "--save-trace", "trace.json"},
              0, {}, {folder_.path(), ""});
  const std::string out =
      run_program(with_bug("G01"), {"explain", "--brief", "--budget", "0", "trace.json"}, 0, {},
                  {folder_.path(), ""})
          .out;
  EXPECT_TRUE(has(out, "hold draw-1")) << out;
  EXPECT_TRUE(has(out, " free")) << out;
  EXPECT_FALSE(has(out, "CHARGES") || has(out, "stock grows") || has(out, "amend_draw")) << out;
}

TEST_F(MoneyTrail, AWrongRecordFollowsTheAnswerOnWhichItRests) {
  expect_explained(
      "M29",
      {"run", "--scenario", "charge_then_timeout", "--seeds", "1..200", "--stop-on", "S3", "S4"},
      {R"(GET /v1/outcomes/\S+ → 404)", R"(record_charge \S+ \{outcome=declined\})"});
}

TEST_F(MoneyTrail, AnAnswerSaysHowItWasTakenAndACommandWhichBranchItTook) {
  run_program(with_bug("X06"),
              {"run", "--scenario", "mixed", "--seed", "62", "--explain", "0", "--save-trace",
               "trace.json"},
              0, {}, {folder_.path(), ""});
  expect_explained("X06", {"explain", "--brief", "--budget", "0", "trace.json"},
                   {R"(GET /v1/checkout/sessions/\S+ → 403 \S+ taken as failed)",
                    R"(\{state=failed[^[]*\[provider_lane.customer_ran_out_of_time\])"});
}

TEST_F(MoneyTrail, AnErrorThatAFaultHasInjectedIsTheAnswer) {
  folder_.write("plan.json", R"({"version": 1, "faults": [{"kind": "call_error", "at_ms": 0,
    "for_ms": 8000, "effect": "error_and_hold", "status": 500, "hosts": ["app-1", "app-2"], "at_call": {
    "callers": ["app-1", "app-2"], "callees": ["bank"], "operation": "POST /v1/charges",
    "number": 1, "moment": "request"}}]})");
  expect_explained("M29", {"run", "--scenario", "purchase_bank", "--plan", "plan.json"},
                   {R"(POST /v1/charges, key \S+ \{[^}]*\} → 500 by the fault)"});
}

// Such a fault drops the answer within the caller, after the network has delivered it.
TEST_F(MoneyTrail, AnAnswerThatItsCallerNeverSawIsNone) {
  folder_.write("plan.json", R"({"version": 1, "faults": [
    {"kind": "call_error", "at_ms": 0, "for_ms": 10000, "hosts": ["app-1", "app-2"],
     "calls": ["POST /v1/charges"], "error_permille": 1000},
    {"kind": "call_error", "at_ms": 0, "for_ms": 10000, "hosts": ["app-1", "app-2"],
     "calls": ["GET /v1/*"], "error_permille": 1000, "loses": "request"}]})");
  expect_explained("M29", {"run", "--scenario", "purchase_bank", "--plan", "plan.json"},
                   {R"(app-\d POST /v1/charges, key \S+ \{[^}]*\} → no answer)",
                    R"(GET /v1/outcomes/\S+ → no answer; it never arrives)",
                    R"(app-\d proposes record_charge \S+ \{outcome=declined\})"});
}

// The rules expect no change of the wallet from the second command, so the oracle does not read it.
TEST_F(MoneyTrail, AChangeThatTheRulesDoNotExpectIsShownWithItsCommand) {
  folder_.write("scene.json", R"({"version": 1, "like": "failed_refund", "outcomes_only": true})");
  expect_explained("F05", {"run", "--scenario", "./scene.json", "--seed", "1"},
                   {"FAILS TO REFUND", R"(\{state=failed[^;]*; WALLET\S+ \+\d)",
                    R"(kind=refund_failure[^;]*; WALLET\S+ \+\d)"});
}

trail::Row row_at(std::int64_t second, const std::string& what, trail::Row::Kind kind) {
  const story::Line line{.at_us = second * 1'000'000, .who = "app-1", .what = what, .more = ""};
  return {.step = {.line = line, .event = ""},
          .kind = kind,
          .is_change = kind >= trail::Row::Kind::change};
}

std::string text_of(const std::vector<commands::ExplainedStep>& steps) {
  std::string text;
  for (const commands::ExplainedStep& step : steps) {
    text += step.line.what + (step.line.more.empty() ? "" : ", " + step.line.more) + "; ";
  }
  return text;
}

TEST(TrailRows, RepeatsBetweenTwoChangesBecomeTheLastOfThem) {
  using enum trail::Row::Kind;
  const std::vector<trail::Row> rows{row_at(1, "look", read), row_at(2, "try", failure),
                                     row_at(3, "look", read), row_at(4, "pay", change),
                                     row_at(5, "look", read)};
  EXPECT_EQ(text_of(trail::fitted(rows, 25)), "try; look, 2 times since 1.0 s; pay; look; ");
}

TEST(TrailRows, MovementsOfMoneyStayWhenRoomIsShort) {
  using enum trail::Row::Kind;
  const std::vector<trail::Row> rows{row_at(1, "charge", essential), row_at(2, "early", decision),
                                     row_at(3, "look", read), row_at(4, "late", decision)};
  EXPECT_EQ(text_of(trail::fitted(rows, 3)),
            "(steps left out: 2; `replay --calls` prints all); charge; late; ");
}

}  // namespace
}  // namespace cli_test
