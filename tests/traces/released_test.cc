// What an earlier release has stored for developers: its traces and its campaigns.
#include <gtest/gtest.h>

#include <filesystem>
#include <nlohmann/json.hpp>

#include "tests/support/directories.h"
#include "tests/traces/program.h"

namespace cli_test {
namespace {

std::string stored_by(const std::string& release, const std::string& file) {
  return support::source_directory() + "/tests/e2e/released/" + release + "/" + file;
}

void expect_replayed_and_shown(const std::string& trace) {
  const Ended replayed = run_drawproof({"replay", trace});
  EXPECT_EQ(replayed.code, 0) << replayed.err;
  EXPECT_NE(replayed.out.find("Recorded       holds"), std::string::npos) << replayed.out;
  const Folder folder;
  const std::string page = folder.file("page.html");
  EXPECT_EQ(run_drawproof({"view", trace, "-o", page}).code, 0);
  EXPECT_GT(std::filesystem::file_size(page), 100'000u);
}

void expect_shown_and_not_resumed(const std::string& release, int runs) {
  const Folder folder;
  const std::string campaign = folder.file("campaign.db");
  std::filesystem::copy(stored_by(release, "campaign.db"), campaign);
  const Ended shown = run_drawproof({"campaign", "show", campaign, "--json"});
  ASSERT_EQ(shown.code, 0) << shown.err;
  EXPECT_EQ(nlohmann::json::parse(shown.out).at("total").at("runs").get<int>(), runs);
  EXPECT_EQ(run_drawproof({"report", campaign, "-o", folder.file("page.html")}).code, 0);
  // The seeds belong to the program that drew them, so another one begins a campaign of its own.
  const Ended resumed = run_drawproof(
      {"fuzz", "--resume", "--db", campaign, "--runs", "1", "--findings", folder.file("findings")});
  EXPECT_EQ(resumed.code, 2);
  EXPECT_NE(resumed.err.find("ran 0.1.0 " + release), std::string::npos) << resumed.err;
}

TEST(Released, ATraceOf9597489IsReplayedAndShown) {
  expect_replayed_and_shown(stored_by("9597489", "trace.json"));
}

TEST(Released, ATraceOf9323a4cIsReplayedAndShown) {
  expect_replayed_and_shown(stored_by("9323a4c", "trace.json"));
}

TEST(Released, ACampaignOf9597489IsShownAndNotResumed) {
  expect_shown_and_not_resumed("9597489", 13);
}

TEST(Released, ACampaignOf9323a4cIsShownAndNotResumed) {
  expect_shown_and_not_resumed("9323a4c", 4);
}

TEST(Released, ATraceOf580e893bIsReplayedAndShown) {
  expect_replayed_and_shown(stored_by("580e893b", "trace.json"));
}

TEST(Released, APathOf580e893bIsFollowed) {
  const Ended replayed = run_drawproof({"replay", stored_by("580e893b", "path.json")});
  EXPECT_EQ(replayed.code, 0) << replayed.out << replayed.err;
  EXPECT_NE(replayed.out.find("PASS on this path"), std::string::npos) << replayed.out;
}

}  // namespace
}  // namespace cli_test
