// What an earlier release has stored for developers: its traces and its campaigns. And the
// commands that it has offered.
#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <iterator>
#include <map>
#include <nlohmann/json.hpp>
#include <set>
#include <sstream>

#include "tests/traces/program.h"

namespace cli_test {
namespace {

std::string stored_by(const std::string& release, const std::string& file) {
  return DRAWPROOF_SOURCE_DIR "/tests/e2e/released/" + release + "/" + file;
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

// The first word of each row of a help text: commands, options and arguments. The values that a row
// lists in braces follow its word.
std::set<std::string> offered_in(const std::string& help) {
  std::set<std::string> offered;
  std::istringstream lines(help.substr(std::min(help.size(), help.find("Usage: "))));
  for (std::string line; std::getline(lines, line);) {
    if (line.size() < 3 || !line.starts_with("  ") || line[2] == ' ') {
      continue;
    }
    const std::string word = line.substr(2, line.find(' ', 2) - 2);
    const std::size_t brace = line.find(":{");
    std::istringstream names(word);
    std::istringstream values(
        brace == std::string::npos ? "" : line.substr(brace + 2, line.find('}') - brace - 2));
    for (std::string name; std::getline(names, name, ',');) {
      offered.insert(name);
    }
    for (std::string value; std::getline(values, value, ',');) {
      offered.insert(word + " " + value);
    }
  }
  return offered;
}

void expect_offered(const std::string& release, std::size_t commands) {
  const std::string prompt = "$ drawproof ";
  std::map<std::string, std::string> helps;
  std::ifstream file(stored_by(release, "help.txt"));
  for (std::string line, command; std::getline(file, line);) {
    command = line.starts_with(prompt) ? line.substr(prompt.size()) : command;
    helps[command] += line + "\n";
  }
  EXPECT_EQ(helps.size(), commands);
  for (const auto& [command, help] : helps) {
    std::istringstream words(command);
    const auto today =
        offered_in(run_drawproof({std::istream_iterator<std::string>(words), {}}).out);
    EXPECT_TRUE(offered_in(help).contains("--help")) << command;
    for (const std::string& offered : offered_in(help)) {
      EXPECT_TRUE(today.contains(offered)) << command << " has lost " << offered;
    }
  }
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

TEST(Released, EachCommandAndOptionOf9323a4cIsOffered) { expect_offered("9323a4c", 40); }

TEST(Released, EachCommandAndOptionOf580e893bIsOffered) { expect_offered("580e893b", 48); }

TEST(Released, EachCommandAndOptionOfB3eeac86IsOffered) { expect_offered("b3eeac86", 50); }

}  // namespace
}  // namespace cli_test
