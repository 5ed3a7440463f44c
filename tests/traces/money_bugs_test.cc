// What the commands show of planted bugs that release 0.5.0 missed or explained badly.
#include <gtest/gtest.h>
#include <fstream>

#include <filesystem>
#include <regex>
#include <sstream>

#include "faults/input.h"
#include "tests/support/directories.h"
#include "tests/traces/program.h"

namespace cli_test {
namespace {

class MoneyBugs : public testing::Test {
 protected:
  void SetUp() override {
    if (!std::filesystem::exists(support::build_directory() + "/bugs/drawproof-M79")) {
      GTEST_SKIP() << "the target `bugs` was not built";
    }
  }

  Ended run_with(const std::string& bug, const std::vector<std::string>& arguments) const {
    return run_program(support::build_directory() + "/bugs/drawproof-" + bug, arguments, 0, {},
                       {.folder = folder.path(), .temporary = ""});
  }

  // With M79, a lease declines a charge that a slow bank is still working on. It does not name the
  // purchase.
  void save_trace_of_a_slow_bank() const {
    folder.write("slow.json",
                 R"({"like": "purchase_bank", "scripted": true, "duration_s": 30, "closes_at_s": 30,
      "bank_keys_kept_s": 0,
      "moods": [{"host": "bank", "setting": "bank.latency_ms", "value": 7000},
                {"host": "bank", "setting": "bank.settlement_lag_ms", "value": 30000}],
      "fault_kinds": ["disk_slow"], "kind_off_percent": 100,
      "scene": {"workload": {"version": 1, "users": [
        {"user": "user-1", "arrives_ms": 1500, "intents": [{"intent": 1, "tries": [{}, {}]}]}]}}})");
    const Ended ended = run_with(
        "M79", {"run", "--scenario", "slow.json", "--explain", "0", "--save-trace", "t.json"});
    ASSERT_EQ(ended.code, 1) << ended.out << ended.err;
  }

  const Folder folder;
};

bool matches(const std::string& text, const char* pattern) {
  return std::regex_search(std::regex_replace(text, std::regex(R"(\s+)"), " "),
                           std::regex(pattern));
}

TEST_F(MoneyBugs, ExplainShowsTheLeaseThatHasChangedAPurchase) {
  save_trace_of_a_slow_bank();
  const std::string out = run_with("M79", {"explain", "--budget", "0", "t.json"}).out;
  EXPECT_TRUE(matches(out, R"(proposes lease_bank_calls [^;]*; p[\d.]+ is now HELD)")) << out;
}

TEST_F(MoneyBugs, ShrinkRemovesTheOtherUsersAtOnce) {
  folder.write("crowd.json", R"({"like": "weak_bank", "duration_s": 60, "closes_at_s": 60,
    "phones": 3, "give_up_percent": 0, "fault_kinds": ["disk_slow"], "kind_off_percent": 100,
    "moods": [], "faults": [{"kind": "crash", "at_ms": 10000, "for_ms": 45000, "hosts": ["bank"]}]})");
  ASSERT_EQ(run_with("M79", {"run", "--scenario", "crowd.json", "--explain", "0", "--save-trace",
                             "t.json"})
                .code,
            1);
  run_with("M79", {"shrink", "t.json", "--budget", "8runs", "-o", "small.json"});
  const faults::Json small = faults::read_json_file(folder.path() + "/small.json");
  ASSERT_EQ(small.at("workload").at("users").size(), 1);
  EXPECT_TRUE(small.at("workload").at("users").at(0).at("intents").at(0).contains("at_ms"));
  EXPECT_EQ(small.at("scenario").at("phones"), 0);
}

TEST_F(MoneyBugs, FollowAndWatchStopAtThatLease) {
  save_trace_of_a_slow_bank();
  const std::string followed = run_with("M79", {"replay", "t.json", "--follow", "user-1"}).out;
  std::smatch change;
  ASSERT_TRUE(std::regex_search(
      followed, change,
      std::regex(
          R"(([\d.]+) +ledger-1 +ledger.changed .* state=HELD +entry=\d+ +by=lease_bank_calls)")))
      << followed;
  const std::string watched =
      run_with("M79", {"debug", "t.json", "-c", "go 5", "-c",
                       "watch ledger-1:books.db SELECT state FROM purchases"})
          .out;
  EXPECT_TRUE(matches(watched, "Before state CHARGING Now state HELD")) << watched;
  EXPECT_NE(watched.find(change.str(1) + " s"), std::string::npos) << change.str(1) << "\n"
                                                                   << watched;
}

TEST_F(MoneyBugs, ARefundOfTooMuchFailsWithoutTheReference) {
  folder.write("outcomes.json", R"({"like": "wallet_bank", "outcomes_only": true,
    "scene": {"workload": {"version": 1,
      "users": [{"user": "user-1", "arrives_ms": 1500, "intents": [{"intent": 1, "tickets": 2}]}],
      "steps": [{"at_ms": 4000, "do": "refund", "user": "user-1"}]}}})");
  const Ended ended =
      run_with("M78", {"run", "--scenario", "outcomes.json", "--no-faults", "--explain", "0"});
  EXPECT_EQ(ended.code, 1);
  EXPECT_TRUE(matches(ended.out, "user-1 has a balance of .*, but is owed")) << ended.out;
}

TEST_F(MoneyBugs, TheDefaultCampaignBeginsWithProofsAndReportsTheirCounterexample) {
  const Ended ended = run_with(
      "M80", {"fuzz", "--stop-at-first", "--json", "--junit", "junit.xml", "--sarif", "r.sarif"});
  EXPECT_EQ(ended.code, 1) << ended.err;
  const faults::Json findings = faults::parse_json(ended.out, "report").at("findings");
  ASSERT_EQ(findings.size(), 1U) << ended.out;
  const std::string file = findings.at(0).at("trace");
  EXPECT_EQ(run_with("M80", {"replay", file}).code, 1);
  EXPECT_TRUE(
      matches(run_with("M80", {"campaign", "show", "campaign.db"}).out, "paid-iff-confirmed"));
  EXPECT_EQ(run_with("M80", {"report", "campaign.db", "-o", "report.html"}).err, "");

  // A campaign that is too short for the proofs tries their counterexample again.
  const std::vector<std::string> one_run{"fuzz", "--runs", "1", "--seed-base", "1"};
  const Ended again = run_with("M80", one_run);
  EXPECT_EQ(again.code, 1);
  EXPECT_NE(again.out.find("counterexample: " + file), std::string::npos) << again.out;
  const auto without_bug = [&](const std::vector<std::string>& arguments) {
    return run_program(support::build_directory() + "/drawproof", arguments, 0, {},
                       {.folder = folder.path(), .temporary = ""});
  };
  EXPECT_EQ(without_bug(one_run).code, 0);
  const Ended report = without_bug({"report", "campaign.db", "-o", "later.html"});
  EXPECT_EQ(report.code, 0) << report.out << report.err;
  std::ostringstream page;
  page << std::ifstream(folder.file("later.html")).rdbuf();
  EXPECT_NE(page.str().find("the path of its counterexample passes now"), std::string::npos);
}

}  // namespace
}  // namespace cli_test
