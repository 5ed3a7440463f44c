#include "tests/tidy/layout.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <iterator>

namespace tidy {
namespace {

TEST(Layout, OfTheCheckoutIsKept) {
  Findings findings = check_folder_sizes(tree());
  for (const File& file : tree()) {
    std::ranges::move(check_platform_nouns(file), std::back_inserter(findings));
  }
  EXPECT_TRUE(findings.empty()) << join(findings);
}

TEST(Layout, TheLotteryInThePlatformIsFound) {
  EXPECT_EQ(
      check_platform_nouns({"traces/view/a.js", "\nconst MAX_TICKETS = 3;"}),
      Findings{
          "traces/view/a.js:2: `ticket`: the platform does not know the lottery; give it a hook"});
  EXPECT_EQ(check_platform_nouns({"traces/lottery/a.cc", "int tickets;"}).size(), 0U);
  EXPECT_EQ(check_platform_nouns({"properties/engine/shrink/shrink.h", "int tickets;"}).size(), 0U);
  EXPECT_EQ(check_platform_nouns({"properties/engine/shrink/shrink.h", "int prizes;"}).size(), 1U);
}

// A single run may have a process of its own (Apart), but only Workers keeps several.
TEST(Layout, OneFileKeepsSeveralRunsUnderWay) {
  EXPECT_EQ(files_with(tree(), "traces", R"(<\s*(traces::)?Apart\b|\bPool\s+\w+\s*[({;])"),
            Findings{});
  EXPECT_EQ(files_with(tree(), "properties", R"(=\s*(runs::)?start_worker_process\()"),
            Findings{"properties/engine/processes/workers.cc"});
}

TEST(Layout, ALargeFolderIsFound) {
  std::vector<File> files;
  for (int i = 0; i < 30; ++i) {
    files.push_back({"properties/a/" + std::to_string(i) + ".h", ""});
    files.push_back({"properties/a/" + std::to_string(i) + ".cc", ""});
  }
  EXPECT_TRUE(check_folder_sizes(files).empty());
  files.push_back({"properties/a/more.h", ""});
  EXPECT_EQ(check_folder_sizes(files), Findings{"properties/a has 31 units; divide it by subject"});
}

}  // namespace
}  // namespace tidy
