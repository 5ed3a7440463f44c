// The program that -DDRAWPROOF_LOTTERY=OFF builds.
#include <gtest/gtest.h>

#include "tests/support/directories.h"
#include "tests/traces/program.h"

namespace without_lottery_test {
namespace {

cli_test::Ended run_without_lottery(const std::vector<std::string>& words) {
  return cli_test::run_program(support::build_directory() + "/without_lottery", words);
}

TEST(WithoutLottery, HasTheCommandsForComposeFilesAndTraces) {
  const std::string help = run_without_lottery({"--help"}).out;
  for (const std::string command :
       {"test", "fuzz", "prove", "check", "bank", "campaign", "report", "replay", "explain",
        "shrink", "debug", "view", "export", "diff"}) {
    EXPECT_NE(help.find("\n  " + command + " "), std::string::npos) << command;
  }
  const cli_test::Ended manual = run_without_lottery({"manual", "man"});
  EXPECT_EQ(manual.code, 0);
  EXPECT_EQ(manual.out.find("lottery"), std::string::npos) << manual.out;
}

TEST(WithoutLottery, SaysWhyItCannotRunTheLottery) {
  const std::string released = support::source_directory() + "/tests/e2e/released/580e893b/";
  for (const std::vector<std::string>& words :
       {std::vector<std::string>{"fuzz"}, {"prove"}, {"replay", released + "trace.json"}}) {
    const cli_test::Ended ended = run_without_lottery(words);
    EXPECT_EQ(ended.code, 2) << words.front();
    EXPECT_NE(ended.err.find("built without the lottery"), std::string::npos) << ended.err;
  }
  EXPECT_NE(run_without_lottery({"replay", "missing.json"}).err.find("missing.json: cannot be"),
            std::string::npos);
}

}  // namespace
}  // namespace without_lottery_test
