// Transcripts of `debug`.
#include <gtest/gtest.h>

#include <filesystem>
#include <regex>

#include "tests/support/directories.h"
#include "tests/traces/lossy.h"

namespace cli_test {
namespace {

// Each command with a regular expression for what it prints.
using Transcript = std::vector<std::pair<std::string, std::string>>;

// Returns what each command has printed.
std::vector<std::string> expect_transcript(const std::string& program, const Folder& folder,
                                           const std::string& trace, const Transcript& transcript) {
  std::vector<std::string> arguments{"debug", trace};
  for (const auto& [command, expected] : transcript) {
    arguments.insert(arguments.end(), {"-c", command});
  }
  const Ended ended = run_program(program, arguments, 0, {}, {folder.path(), ""});
  EXPECT_EQ(ended.code, 0) << ended.out << ended.err;
  std::vector<std::string> answers;
  std::size_t at = ended.out.find("(debug) ");
  for (const auto& [command, expected] : transcript) {
    const std::size_t begin = ended.out.find('\n', at) + 1;
    at = ended.out.find("(debug) ", begin);
    answers.push_back(ended.out.substr(begin, at - begin));
    EXPECT_TRUE(std::regex_search(answers.back(), std::regex(expected))) << command << "\n"
                                                                         << answers.back();
  }
  return answers;
}

TEST(Debugger, GoesFromADoubleChargeBackToItsCause) {
  const Folder folder;
  save_double_charge(folder);
  expect_transcript(
      drawproof(), folder, "whole.json",
      {{"shrink", "Faults +[0-9] of [0-9]+ needed"},
       {"go violation", "^> +3[0-9.]+ s +VIOLATED +S3 no-double-charge: user-[0-9]+ paid"},
       {"back", "#[0-9]+ +bank +CHARGES"},
       {"tasks app-1", "app-1 +system/lottery/.* waits for "},
       {"hosts", "\n  bank +bank +runs +[2-9] "},
       {"back disk loss on bank", "^> +30.000000 s +FAULT +disk loss on bank"},
       {"files bank", "^  none\n$"},
       {"hosts", "\n  bank +bank +no power "},
       {"go 29.5", "> +29.500000 s\n$"},
       {"sql bank SELECT count(*) > 0 AS remembers FROM journal", "^  remembers\n  1\n$"},
       {"watch bank SELECT count(*) > 0 FROM journal",
        "Now\n  there is no such database.*\n> +30.000000 s"},
       {"go violation", "VIOLATED"},
       {"why", "disk loss on bank, for 1.00 s, without it: "},
       {"back disk loss on bank", "FAULT"},
       {"remove", "the first that differs is #[^]*\nVerdict +holds\n$"},
       {"files bank", "bank.db"},
       {"save mended.json", "mended.json"},
       {"add disk_loss:bank@30", "Verdict +safety_violated S3"}});
  EXPECT_EQ(run_in(folder, {"replay", "mended.json", "--quiet", "--verify"}).code, 0);
}

TEST(Debugger, GoesFromALostRowBackToItsCause) {
  const std::string program = support::build_directory() + "/lost_row";
  if (!std::filesystem::exists(program)) {
    GTEST_SKIP() << "guests do not run under a sanitizer";
  }
  const Folder folder;
  const Ended sweep = run_program(program, {"run", "--seeds", "1..5", "--explain", "faults"}, 0, {},
                                  {folder.path(), ""});
  std::smatch trace;
  ASSERT_TRUE(std::regex_search(sweep.out, trace, std::regex("findings/\\S+small.json")))
      << sweep.out;
  const std::vector<std::string> answers = expect_transcript(
      program, folder, trace.str(),
      {{"go violation", "VIOLATED +a committed row stays: database has lost row"},
       {"back LOSES", "database +LOSES POWER, and /rows.db-journal is back"},
       {"files database", "/rows.db-journal"},
       {"sql database SELECT count(*) FROM row", "\n  [0-9]+\n$"},
       {"back removes", "removes /rows.db-journal, and no sync of its folder follows"},
       {"sql database SELECT count(*) FROM row", "\n  [0-9]+\n$"},
       {"tasks", "database +timers: "},
       {"go violation", "VIOLATED"},
       {"back fault", "FAULT +power (cut|loss) on database"},
       {"remove", "\nVerdict +holds\n$"}});
  const auto rows = [&](std::size_t i) { return std::stoi(last_line(answers.at(i))); };
  EXPECT_EQ(rows(3), rows(5) - 1);
}

std::string quick_trace(const Folder& folder) {
  run_in(folder, {"run", "--scenario", "quick", "--seed", "1", "--save-trace", "t.json"});
  return "t.json";
}

TEST(Debugger, AMomentIsTheSameFromEitherSide) {
  const Folder folder;
  const std::string ask = "sql ledger-1:books.db SELECT id, state FROM purchases";
  const std::vector<std::string> answers =
      expect_transcript(drawproof(), folder, quick_trace(folder),
                        {{"go #3000", "#3000"},
                         {"tasks", "waits"},
                         {ask, "id \\| state"},
                         {"messages", "."},
                         {"go end", "."},
                         {"tasks", "."},
                         {ask, "CONFIRMED"},
                         {"go #3001", "#3001"},
                         {"hosts", "."},
                         {"go #3000", "#3000"},
                         {"tasks", "waits"},
                         {ask, "id \\| state"},
                         {"messages", "."},
                         {"go start", "the start"},
                         {"back", "the start"},
                         {"step 99999999", "That is the last line"},
                         {"go *:raft.elected", "LEADS term 1  .raft.elected."},
                         {"list 2", "^  .*\n  .*\n> .*\n  .*\n  .*\n$"}});
  for (std::size_t i = 0; i < 4; ++i) {
    EXPECT_EQ(answers.at(i), answers.at(9 + i));
  }
  EXPECT_NE(answers.at(2), answers.at(6));
}

TEST(Debugger, GoesOnAfterMistakes) {
  const Folder folder;
  quick_trace(folder);
  folder.write("damaged.json", R"({"format": "drawproof-trace", "version": 1)");
  const Transcript mistakes{
      {"hosts", "hosts: there is no trace; expected load FILE first"},
      {"load t.json", ""},
      {"stpe", "there is no command \"stpe\" (see help); did you mean step?"},
      {"go", "go: expected WHERE"},
      {"go soon", "go: expected SECONDS, #EVENT"},
      {"go 9999", "go: expected a time up to the end of the run"},
      {"go violation", "go: the run has no violation"},
      {"go #0", "go: expected \"violation\", the number of an event"},
      {"hosts now", "hosts: expected nothing after it"},
      {"files bnak", "files: expected one of the hosts, got \"bnak\"; did you mean bank?"},
      {"go 20", ""},
      {"sql bank", "sql: expected HOST[:FILE] QUERY"},
      {"sql bank SELEC 1", "sql: near \"SELEC\": syntax error"},
      {"sql bank DELETE FROM journal", "sql: expected one statement that only reads"},
      {"sql bank ATTACH 'other.db' AS other", "sql: not authorized"},
      {"sql edge-1 SELECT 1", "sql: edge-1 has no SQLite database"},
      {"step nowhere-at-all", "step: too few lines after the cursor have \"nowhere-at-all\""},
      {"remove 999", "remove: expected one of the "},
      {"why", "why: expected a run that fails"},
      {"save t.json", "save: expected a new file"},
      {"load damaged.json", "load: damaged.json"}};
  std::string script = "\xEF\xBB\xBF";
  for (const auto& [command, message] : mistakes) {
    script += command + "\r\n";
  }
  folder.write("script.txt", script + "sql bank SELECT 6 * 7\r\n");
  const Ended ended = run_in(folder, {"debug", "damaged.json", "-x", "script.txt"});
  EXPECT_EQ(ended.code, 2);
  EXPECT_TRUE(ended.err.starts_with("damaged.json")) << ended.err;
  for (std::size_t i = 0; i < mistakes.size(); ++i) {
    const std::string& message = mistakes[i].second;
    EXPECT_EQ(has(ended.err, "script.txt:" + std::to_string(i + 1) + ": " + message),
              !message.empty())
        << mistakes[i].first << "\n"
        << ended.err;
  }
  EXPECT_EQ(last_line(ended.out), "  42");
}

TEST(Debugger, OpensGdbAtTheEvent) {
  if (!std::filesystem::exists("/usr/bin/gdb")) {
    GTEST_SKIP() << "gdb is not installed";
  }
  if (has(run_program("/usr/bin/gdb", {"-batch", "-ex", "run", "/bin/true"}).err, "ptrace")) {
    GTEST_SKIP() << "this machine does not allow debuggers";
  }
  const Folder folder;
  const Ended ended =
      run_in(folder, {"debug", quick_trace(folder), "-c", "go #100", "-c", "gdb -batch"});
  EXPECT_TRUE(has(ended.err, "event 100 of all")) << ended.err;
  EXPECT_TRUE(has(ended.out, "SIGTRAP")) << ended.out;
}

}  // namespace
}  // namespace cli_test
