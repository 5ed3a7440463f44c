// The page of `drawproof report`.
#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <sstream>

#include "tests/support/directories.h"
#include "tests/traces/program.h"

namespace cli_test {
namespace {

std::string text_of(const std::string& path) {
  std::ifstream file(path);
  std::ostringstream text;
  text << file.rdbuf();
  return text.str();
}

TEST(ReportPage, SaysWhyAFindingFailsAndWhetherItStillDoes) {
  const std::string buggy = support::build_directory() + "/bugs/drawproof-M25";
  if (!std::filesystem::exists(buggy)) {
    GTEST_SKIP() << "the target `bugs` was not built";
  }
  const Folder folder;
  const std::string db = folder.path() + "/c.db";
  run_program(buggy, {"fuzz", "--scenario", "quick", "--runs", "12", "--seed-base", "1", "--shrink",
                      "0", "--db", db, "--findings", folder.path() + "/findings"});
  const std::string then = folder.path() + "/then.html";
  const std::string now = folder.path() + "/now.html";
  EXPECT_EQ(run_program(buggy, {"report", db, "-o", then}).code, 0);
  EXPECT_EQ(run_drawproof({"report", db, "-o", now}).code, 0);
  EXPECT_NE(text_of(then).find(" under key "), std::string::npos);
  EXPECT_EQ(text_of(then).find("could not be reproduced"), std::string::npos);
  EXPECT_NE(text_of(now).find("could not be reproduced"), std::string::npos);
  EXPECT_EQ(run_drawproof({"report", db, "-o", now}).code, 2);  // it exists
}

TEST(ReportPage, NoReportReplacesTheDatabaseOrAnotherReport) {
  const Folder folder;
  const std::string db = folder.write("c.db", "");
  expect_refused({"report", db, "-o", folder.path() + "/./c.db", "--force"},
                 "--output: expected another file than the database");
  expect_refused({"fuzz", "--runs", "1", "--db", db, "--junit", db + "2", "--sarif", db + "2"},
                 "--sarif: expected another file than --junit");
}

TEST(KnownFindings, AreTriedFirstByAnotherProgram) {
  const std::string buggy = support::build_directory() + "/bugs/drawproof-M25";
  if (!std::filesystem::exists(buggy)) {
    GTEST_SKIP() << "the target `bugs` was not built";
  }
  const Folder folder;
  const std::string findings = folder.path() + "/findings";
  const auto fuzz = [&](const std::string& db) {
    return std::vector<std::string>{"fuzz",
                                    "--scenario",
                                    "quick",
                                    "--runs",
                                    "8",
                                    "--seed-base",
                                    "1",
                                    "--shrink",
                                    "0",
                                    "--db",
                                    folder.path() + "/" + db,
                                    "--findings",
                                    findings};
  };
  EXPECT_EQ(run_program(buggy, fuzz("a.db")).code, 1);
  // A trace says which program has made it: this one must look like an older one.
  const auto make_older = [&] {
    for (const auto& file : std::filesystem::recursive_directory_iterator(findings)) {
      if (file.is_regular_file()) {
        std::string text = text_of(file.path());
        const std::size_t commit = text.find("\"commit\": \"") + 11;
        text.replace(commit, text.find('"', commit) - commit, "older");
        std::ofstream(file.path()) << text;
      }
    }
  };
  make_older();
  const Ended again = run_program(buggy, fuzz("b.db"));
  EXPECT_EQ(again.code, 1);
  EXPECT_NE(again.out.find("Still fails "), std::string::npos) << again.out;
  make_older();
  const Ended mended = run_drawproof(fuzz("c.db"));
  EXPECT_EQ(mended.code, 0) << mended.out;
  EXPECT_NE(mended.out.find("tried again, 0 still fail"), std::string::npos) << mended.out;
  // Its faults come at fixed times, so any edit may have moved what they meet.
  EXPECT_NE(mended.out.find("Not reproduced "), std::string::npos) << mended.out;
  EXPECT_EQ(mended.out.find("Fixed "), std::string::npos) << mended.out;
}

}  // namespace
}  // namespace cli_test
