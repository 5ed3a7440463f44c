// What a CI job reads of the program's output.
#include <gtest/gtest.h>

#include <filesystem>
#include <sstream>

#include "faults/input.h"
#include "system/text/inert.h"
#include "tests/support/directories.h"
#include "tests/traces/program.h"

namespace cli_test {
namespace {

void expect_no_command(const Ended& ended) {
  std::istringstream lines(ended.out + "\n" + ended.err);
  for (std::string line; std::getline(lines, line);) {
    line.erase(0, line.find_first_not_of(" \t"));
    EXPECT_FALSE(line.starts_with("::") && !line.starts_with("::error title=")) << line;
    EXPECT_EQ(line.find("##["), std::string::npos) << line;
  }
}

TEST(Inert, OnlyCommandsChangeAndJsonKeepsItsValue) {
  EXPECT_EQ(traces::inert("std::sort ## [a]\n: :\n"), "std::sort ## [a]\n: :\n");
  EXPECT_EQ(traces::inert("::a\n \t::b\r\xC2\xA0:::c ###[d"),
            "\\u003a:a\n \t\\u003a:b\r\xC2\xA0\\u003a::c ###\\u005bd");
  const faults::Json json = {{"name", "\\##[a]\n::b"}};
  EXPECT_EQ(faults::Json::parse(traces::inert(json.dump(2))), json);
}

TEST(CiOutput, NoNameOfAScenarioOrFileIsACommand) {
  const Folder folder;
  const std::string scenario = folder.write("a\n::warning::##[error]b.json", R"({
    "version": 1, "like": "quick", "name": "two\n::warning::lines ##[error]c",
    "faults": [{"kind": "disk_loss", "at_ms": 30000, "for_ms": 1000, "hosts": ["bank"]}]})");
  const std::string db = folder.file("c.db");
  const Ended fuzzed =
      run_drawproof({"fuzz", "--scenario", scenario, "--seed-base", "3", "--runs", "1", "--shrink",
                     "0", "--annotations", "--db", db, "--findings", folder.file("f"), "--json"});
  expect_no_command(fuzzed);
  const faults::Json findings = faults::Json::parse(fuzzed.out).at("findings");
  ASSERT_FALSE(findings.empty()) << fuzzed.err;
  const std::string trace = findings[0].at("trace");
  ASSERT_TRUE(std::filesystem::exists(trace));
  const std::vector<std::vector<std::string>> commands{
      {"campaign", "show", db},
      {"campaign", "merge", folder.file("all.db"), db},
      {"report", db, "-o", folder.file("r.html")},
      {"run", "--scenario", scenario, "--seed", "3", "--findings", folder.file("g"), "--explain",
       "0"},
      {"replay", trace, "--quiet"},
      {"shrink", trace, "--budget", "2runs"},
      {"explain", trace, "--budget", "0"}};
  for (const std::vector<std::string>& command : commands) {
    const Ended ended = run_drawproof(command);
    EXPECT_NE(ended.code, 2) << ended.err;
    expect_no_command(ended);
  }
}

TEST(CiOutput, TheSameCommitKnowsWhatItHasFoundButNotTheRunsOfOtherPlans) {
  const Folder folder;
  const std::string lossy = folder.write("lossy.json", R"({"version": 1, "like": "quick",
    "name": "lossy",
    "faults": [{"kind": "disk_loss", "at_ms": 30000, "for_ms": 1000, "hosts": ["bank"]}]})");
  const auto job = [&](const std::string& scenario, const std::string& seed) {
    return run_drawproof({"fuzz", "--scenario", scenario, "--seed-base", seed, "--runs", "1",
                          "--shrink", "0", "--db", folder.file(seed + ".db"), "--findings",
                          folder.file("f")});
  };
  EXPECT_NE(job(lossy, "3").out.find("\nNew  "), std::string::npos);
  const Ended again = job(lossy, "4");
  EXPECT_EQ(again.code, 1);
  EXPECT_NE(again.out.find("\nStill failing  "), std::string::npos) << again.out;

  const std::string plan =
      support::source_directory() + "/traces/examples/bank_loses_its_disk.json";
  std::filesystem::create_directories(folder.file("f/quick"));
  EXPECT_NE(run_drawproof({"run", "--scenario", "quick", "--plan", plan, "--explain", "0",
                           "--save-trace", folder.file("f/quick/mine.json")})
                .code,
            0);
  EXPECT_EQ(job("quick", "1").code, 0);
}

TEST(CiOutput, APropertyThatTheScenarioGivesNothingToJudgeIsSkipped) {
  const Folder folder;
  const Ended ended = run_drawproof({"fuzz", "--scenario", "quick", "--seed-base", "1", "--runs",
                                     "1", "--db", folder.file("c.db"), "--findings",
                                     folder.file("f"), "--junit", folder.file("j.xml")});
  ASSERT_EQ(ended.code, 0) << ended.err;
  const std::string xml = input::read_text_file(folder.file("j.xml"), input::kInputLimit_bytes);
  EXPECT_NE(xml.find("<skipped>"), std::string::npos);
  EXPECT_TRUE(after(xml, "name=\"S1 ").ends_with("/>")) << xml;
}

}  // namespace
}  // namespace cli_test
