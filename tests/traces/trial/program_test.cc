// The command line of a trial: its exit codes, and what it prints.
#include "traces/trial/program.h"
#include "tests/support/directories.h"

#include <gtest/gtest.h>

#include <array>
#include <cstdio>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <utility>
#include <regex>
#include <sstream>

#include "tests/traces/trial/captured.h"
#include "tests/traces/trial/shop.h"
#include "traces/terminal/words.h"

namespace trial_test {
namespace {

class Program : public testing::Test {
 protected:
  // A campaign tries what it finds in its folder, so each test has an empty one.
  void SetUp() override {
    std::filesystem::remove_all(findings_);
    std::filesystem::create_directories(findings_);
  }

  int run(Bug bug, std::vector<std::string> words) {
    return run_captured(shop(bug), std::move(words), out_, err_);
  }
  bool printed(const std::string& text) const { return out_.find(text) != std::string::npos; }

  const std::string findings_ = support::build_directory() + "/trial_findings/" +
                                testing::UnitTest::GetInstance()->current_test_info()->name();
  std::string out_;
  std::string err_;
};

TEST_F(Program, ASweepThatHolds) {
  EXPECT_EQ(run(Bug::none, {"run", "--seeds", "1..5"}), 0) << out_;
  EXPECT_TRUE(printed("PASS")) << out_;
}

TEST_F(Program, AFailureIsKeptExplainedShownAndDrawn) {
  EXPECT_EQ(run(Bug::spoils, {"run", "--seeds", "3..5", "--findings", findings_}), 1) << out_;
  EXPECT_TRUE(printed("0 faults and 1 step are enough")) << out_;
  const std::string trace = findings_ + "/shop/goods-stay-fresh-1e7d-seed-3.small.json";
  EXPECT_TRUE(printed("shop view " + commands::quoted(trace))) << out_;
  EXPECT_EQ(run(Bug::spoils, {"replay", trace}), 1) << err_;
  EXPECT_TRUE(printed("VIOLATED")) << out_;
  EXPECT_EQ(run(Bug::none, {"replay", trace}), 1) << "the step itself says what is wrong";
  EXPECT_EQ(run(Bug::spoils, {"view", trace}), 0) << err_;
  EXPECT_TRUE(std::filesystem::exists(findings_ + "/shop/goods-stay-fresh-1e7d-seed-3.small.html"));
  EXPECT_EQ(run(Bug::spoils, {"shrink", trace, "-o", findings_ + "/again.json"}), 0) << err_;
}

TEST_F(Program, ATraceIsExportedAndCompared) {
  ASSERT_EQ(run(Bug::spoils, {"run", "--seeds", "3..4", "--findings", findings_}), 1) << out_;
  const std::string trace = findings_ + "/shop/goods-stay-fresh-1e7d-seed-3.json";
  for (const char* format : {"jsonl", "chrome", "shiviz"}) {
    EXPECT_EQ(run(Bug::spoils, {"export", trace, "--format", format}), 0) << err_;
    const std::string file = findings_ + "/shop/goods-stay-fresh-1e7d-seed-3." + format;
    EXPECT_GT(std::filesystem::file_size(file), 1000) << file;
    const std::vector<std::string> start{"export", trace, "--format", format, "--until", "1"};
    const auto whole = std::filesystem::file_size(file);
    EXPECT_EQ(run(Bug::spoils, start), 0) << err_;
    EXPECT_LT(std::filesystem::file_size(file), whole) << file;
  }
  EXPECT_EQ(run(Bug::spoils, {"export", trace, "--format", "pdf"}), 2);
  EXPECT_NE(err_.find("expected chrome, shiviz or jsonl"), std::string::npos) << err_;

  EXPECT_EQ(run(Bug::spoils, {"view", trace, "-o", trace}), 2) << "it would replace the trace";
  EXPECT_EQ(run(Bug::spoils, {"replay", trace, "--from", "2", "--until", "1"}), 2);
  EXPECT_NE(err_.find("--until: expected no less"), std::string::npos) << err_;

  EXPECT_EQ(run(Bug::spoils, {"explain", trace}), 0) << err_;
  EXPECT_TRUE(printed("0 faults and 1 step are enough")) << out_;
  EXPECT_EQ(run(Bug::spoils, {"diff", trace, trace}), 0) << err_;
  EXPECT_TRUE(printed("both are the same, event by event")) << out_;
  EXPECT_EQ(run(Bug::spoils, {"diff", findings_ + "/shop/goods-stay-fresh-1e7d-seed-3.small.json", trace}), 0) << err_;
  EXPECT_TRUE(printed("+ {")) << out_;
  EXPECT_TRUE(printed("the runs part at event ")) << out_;
}

TEST_F(Program, ATraceHasOtherFuturesAndIsVerified) {
  const std::string folder = findings_ + "/futures";
  ASSERT_EQ(run(Bug::spoils, {"run", "--seeds", "3..4", "--findings", folder}), 1) << out_;
  const std::string trace = folder + "/shop/goods-stay-fresh-1e7d-seed-3.json";
  ASSERT_EQ(run(Bug::spoils, {"explain", trace, "--json"}), 0) << err_;
  const faults::Json last = faults::Json::parse(out_).at("futures").back();
  EXPECT_GT(last.at("failed"), 0);
  EXPECT_EQ(run(Bug::spoils, {"shrink", trace, folder + "/shop/goods-stay-fresh-1e7d-seed-4.json"}), 0) << err_;
  EXPECT_TRUE(printed("seed-4.small.json")) << out_;

  EXPECT_EQ(run(Bug::spoils, {"replay", trace, "--verify", "--quiet"}), 1) << out_;
  EXPECT_FALSE(printed("VIOLATED")) << out_;
  faults::Json other = faults::read_json_file(trace);
  other["seed"] = 99;
  std::ofstream(trace) << other;
  EXPECT_EQ(run(Bug::spoils, {"replay", trace, "--verify"}), 4) << out_;
  EXPECT_EQ(run(Bug::spoils, {"view", trace}), 0);
  EXPECT_NE(err_.find("this is not the run of the trace"), std::string::npos) << err_;
}

TEST_F(Program, ACampaignKeepsAndReportsWhatItFinds) {
  const std::string file = findings_ + "/campaign";
  const std::vector<std::string> campaign{
      "fuzz",          "--runs",       "6",       "--seed-base", "3",           "--db",
      file + ".db",    "--findings",   findings_, "--junit",     file + ".xml", "--sarif",
      file + ".sarif", "--annotations"};
  EXPECT_EQ(run(Bug::spoils, campaign), 1) << err_;
  EXPECT_TRUE(printed("0 faults and 1 step are enough")) << out_;
  EXPECT_TRUE(printed("::error title=")) << out_;
  const auto text_of = [](const std::string& path) {
    std::ifstream in(path);
    return std::string(std::istreambuf_iterator<char>(in), {});
  };
  EXPECT_NE(text_of(file + ".xml").find("<failure "), std::string::npos);
  EXPECT_NE(text_of(file + ".sarif").find("shop run --seed "), std::string::npos);
  EXPECT_EQ(run(Bug::spoils, campaign), 1) << "it knows what it has found";
  EXPECT_TRUE(printed("Runs           0")) << out_;
  EXPECT_EQ(run(Bug::spoils, {"report", file + ".db", "-o", file + ".html", "--force"}), 0) << err_;
  EXPECT_NE(text_of(file + ".html").find("<h3>Does not hold"), std::string::npos);
  EXPECT_NE(text_of(file + ".html").find("shop view " + findings_), std::string::npos);
  EXPECT_EQ(run(Bug::spoils, {"campaign", "show", file + ".db"}), 0) << err_;
  EXPECT_TRUE(printed("Runs           6")) << out_;
  EXPECT_EQ(run(Bug::spoils, {"fuzz", "--resum"}), 2);
  EXPECT_NE(err_.find("--resume"), std::string::npos) << err_;

  std::filesystem::remove(file + ".db");
  std::vector<std::string> elsewhere = campaign;
  elsewhere[4] = "100";
  EXPECT_EQ(run(Bug::none, elsewhere), 1) << "the trace of the earlier finding still fails";
  const std::string earlier = findings_ + "/shop/goods-stay-fresh-1e7d-seed-8.small.json";
  EXPECT_TRUE(printed("shop replay " + commands::quoted(earlier))) << out_;
}

TEST_F(Program, AFailureHasOneTraceAndItsSmallVersion) {
  ASSERT_EQ(run(Bug::spoils, {"run", "--seeds", "3..3", "--findings", findings_}), 1) << out_;
  std::set<std::string> names;
  for (const auto& file : std::filesystem::directory_iterator(findings_ + "/shop")) {
    names.insert(file.path().filename());
  }
  EXPECT_EQ(names, (std::set<std::string>{"goods-stay-fresh-1e7d-seed-3.json",
                                          "goods-stay-fresh-1e7d-seed-3.small.json"}));
}

TEST_F(Program, AFileOfSomebodyElseIsReplacedOnlyByForce) {
  ASSERT_EQ(run(Bug::spoils, {"run", "--seeds", "3..3", "--findings", findings_}), 1) << out_;
  const std::string trace = findings_ + "/shop/goods-stay-fresh-1e7d-seed-3.json";
  const std::string notes = findings_ + "/notes.txt";
  std::ofstream(notes) << "mine";
  EXPECT_EQ(run(Bug::spoils, {"view", trace, "-o", notes}), 2);
  EXPECT_EQ(std::filesystem::file_size(notes), 4U);
  EXPECT_EQ(run(Bug::spoils, {"view", trace, "-o", notes, "--force"}), 0) << err_;
}

TEST_F(Program, AReplayBreaksAndPrintsJson) {
  ASSERT_EQ(run(Bug::spoils, {"run", "--seeds", "3..3", "--findings", findings_}), 1) << out_;
  const std::string trace = findings_ + "/shop/goods-stay-fresh-1e7d-seed-3.json";
  EXPECT_EQ(run(Bug::spoils, {"replay", trace, "--break", "shop:trial.told:2"}), 0) << out_;
  EXPECT_TRUE(printed("Stopped ") && printed("event 2 of all") && !printed("VIOLATED")) << out_;
  EXPECT_EQ(run(Bug::spoils, {"replay", trace, "--break", "violation", "--json"}), 1) << out_;
  std::istringstream lines(out_);
  std::map<std::string, faults::Json> last;
  for (std::string line; std::getline(lines, line);) {
    const faults::Json json = faults::Json::parse(line);
    last[json.at("type")] = json;
  }
  EXPECT_EQ(last.at("event").at("host"), "shop");
  EXPECT_LE(last.at("event").at("at_us"), 30'000'000);
  EXPECT_EQ(last.at("end").at("verdict").at("property"), "goods stay fresh");
}

TEST_F(Program, OnlyWhatSomebodyFollows) {
  EXPECT_EQ(run(Bug::none, {"run", "--seed", "1"}), 0);
  const std::string all = out_;
  EXPECT_EQ(run(Bug::none, {"run", "--seed", "1", "--follow", "customer-1", "--until", "30"}), 0);
  EXPECT_LT(out_.size(), all.size());
  EXPECT_TRUE(printed("PASS")) << out_;
}

// Runs the example under this name. Returns its exit code and what it prints.
std::pair<int, std::string> run_example(const std::string& name) {
  const std::string command =
      "cd '" + support::build_directory() + "' && bash -c 'exec -a " + name +
      " ./lost_row run --seeds 1..20 --explain 3m --findings trial_findings' 2>&1";
  std::FILE* out = popen(command.c_str(), "r");
  std::string text;
  std::array<char, 4096> block{};
  while (const std::size_t got = std::fread(block.data(), 1, block.size(), out)) {
    text.append(block.data(), got);
  }
  return {WEXITSTATUS(pclose(out)), text};
}

// README.md shows what it prints.
TEST(Examples, SqliteLosesARowUnlessItSyncsTheDirectory) {
  if (!std::filesystem::exists(support::build_directory() + "/lost_row")) {
    GTEST_SKIP() << "guests do not run under a sanitizer";
  }
  const auto [lost, why] = run_example("lost_row");
  EXPECT_EQ(lost, 1) << why;
  EXPECT_NE(why.find("1 fault is enough"), std::string::npos) << why;
  EXPECT_NE(why.find("Does not hold: a committed row stays"), std::string::npos) << why;
  EXPECT_NE(why.find("database has lost row "), std::string::npos) << why;
  // Its numbers depend on the version of SQLite.
  const auto words_of = [](const std::string& text) {
    return std::regex_replace(text, std::regex("[0-9. ]|, within.*"), "");
  };
  std::ifstream page(support::source_directory() + "/README.md");
  std::string line;
  while (std::getline(page, line) && line.find("seeds, the first is") == line.npos) {
  }
  ASSERT_TRUE(page.good());
  for (; page && line != "```"; std::getline(page, line)) {
    EXPECT_NE(words_of(why).find(words_of(line)), std::string::npos) << line << "\n" << why;
  }
  const auto [kept, nothing] = run_example("lost_row-extra");
  EXPECT_EQ(kept, 0) << nothing;
}

TEST_F(Program, AProcessThatDied) { EXPECT_EQ(run(Bug::dies, {"run", "--seed", "1"}), 5) << out_; }

TEST_F(Program, WrongInputIsNamed) {
  EXPECT_EQ(run(Bug::none, {}), 2);
  EXPECT_EQ(run(Bug::none, {"run"}), 2);
  EXPECT_NE(err_.find("--seed"), std::string::npos) << err_;
  for (const char* seeds : {"7", "9..3", "a..b", "..", "1..99999999999999999999"}) {
    EXPECT_EQ(run(Bug::none, {"run", "--seeds", seeds}), 2) << seeds;
    EXPECT_NE(err_.find("--seeds: expected"), std::string::npos) << err_;
  }
  EXPECT_EQ(run(Bug::none, {"replay", "nothing.json"}), 2);
  EXPECT_NE(err_.find("nothing.json"), std::string::npos) << err_;
}

}  // namespace
}  // namespace trial_test
