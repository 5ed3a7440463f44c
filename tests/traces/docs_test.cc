// The docs agree with the program: generated pages are current, and the commands and options that
// pages name exist. tests/readme runs those of the tutorials.
#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <iterator>
#include <map>
#include <nlohmann/json.hpp>
#include <regex>
#include <set>
#include <sstream>

#include "tests/support/directories.h"
#include "tests/traces/program.h"

namespace cli_test {
namespace {

std::string text_of_page(const std::filesystem::path& path) {
  std::ifstream file(support::source_directory() / path);
  return {std::istreambuf_iterator<char>(file), {}};
}

// What is wrong with "drawproof cluster add NAME --deployment FILE"; empty: nothing.
std::string mistake_in_command(const std::string& line) {
  static std::map<std::vector<std::string>, std::string> helps;
  const auto help_of = [](std::vector<std::string> command) -> const std::string& {
    command.emplace_back("--help");
    std::string& help = helps[command];
    return help = help.empty() ? run_drawproof(command).out : help;
  };
  std::vector<std::string> command;
  std::string options;  // a command also takes those of the commands around it
  std::istringstream words(line.substr(line.find(' ')));
  for (std::string word; words >> word;) {
    const std::string& help = help_of(command);
    options += help;
    if (word.starts_with("--")) {
      if (!std::regex_search(options, std::regex("\n  (-\\S+,)?" + word + "[ ,\n]"))) {
        return "the option " + word;
      }
    } else if (help.find("\n  " + word + " ") != std::string::npos && std::islower(word[0]) != 0) {
      command.push_back(word);
    } else if (command.empty() && word != "manual" && word != "COMMAND") {
      return "the command " + word;
    } else if (command.empty()) {
      break;
    }
  }
  return {};
}

TEST(Docs, GeneratedPagesAreCurrent) {
  for (const std::string path : {"docs/reference/commands.md", "docs/reference/faults.md",
                                 "docs/lottery/properties.md", "docs/lottery/scenarios.md"}) {
    const std::string name = std::filesystem::path(path).stem().string();
    const Ended made = run_drawproof({"manual", name});
    ASSERT_EQ(made.code, 0) << made.err;
    EXPECT_TRUE(made.out == text_of_page(path)) << "run: drawproof manual " << name << " >" << path;
  }
}

TEST(Docs, TheirCommandsAndOptionsExist) {
  std::vector<std::filesystem::path> pages{"README.md", "CONTRIBUTING.md"};
  for (const auto& entry :
       std::filesystem::recursive_directory_iterator(support::source_directory() + "/docs")) {
    if (entry.is_regular_file()) {
      pages.push_back(entry.path());
    }
  }
  const std::regex command(R"((?:`|\n)(drawproof [^`\n#&|>"]+))");
  int checked = 0;
  for (const std::filesystem::path& page : pages) {
    const std::string text = page.filename() == "commands.md" ? "" : text_of_page(page);
    for (std::sregex_iterator it(text.begin(), text.end(), command), end; it != end; ++it) {
      EXPECT_EQ(mistake_in_command((*it)[1]), "") << page << ": " << (*it)[1];
      ++checked;
    }
  }
  EXPECT_GT(checked, 50);
}

TEST(Docs, AWrongCommandOrOptionIsNoticed) {
  EXPECT_EQ(mistake_in_command("drawproof cluster add x --deployment d.json"), "");
  EXPECT_EQ(mistake_in_command("drawproof cluster add x --deploy d.json"), "the option --deploy");
  EXPECT_EQ(mistake_in_command("drawproof refute --seed 1"), "the command refute");
}

TEST(PropertyList, EachHasAnIdAndANameOfItsOwn) {
  const auto listed = nlohmann::json::parse(run_drawproof({"properties", "--json"}).out);
  std::set<std::string> words;
  for (const nlohmann::json& row : listed.at("properties")) {
    const auto id = row.at("id").get<std::string>();
    const auto name = row.at("name").get<std::string>();
    EXPECT_TRUE(std::regex_match(name, std::regex("[a-z]+(-[a-z]+)*"))) << name;
    EXPECT_EQ(row.at("class"), id.front() == 'L' ? "liveness" : "safety") << id;
    EXPECT_TRUE(words.insert(id).second && words.insert(name).second) << id << " " << name;
  }
  EXPECT_TRUE(words.contains("S3") && words.contains("L17"));
}

TEST(PropertyList, OneIsFoundByIdOrName) {
  const std::string line = run_drawproof({"properties", "s3"}).out;
  EXPECT_TRUE(line.starts_with("S3 no-double-charge ")) << line;
  EXPECT_EQ(lines_in(line), 1U);
  EXPECT_EQ(run_drawproof({"properties", "no-double-charge"}).out, line);
  expect_refused({"properties", "S999"}, "expected an id such as S3");
}

TEST(Help, BeginsWithExamplesAndEndsWithExitCodes) {
  const std::string help = run_drawproof({"--help"}).out;
  EXPECT_LT(help.find("drawproof test compose.yaml"), help.find("Simulate:")) << help;
  EXPECT_NE(help.find("Exit codes:", help.find("Run the lottery:")), std::string::npos) << help;
}

TEST(Help, ShowsNoTypesOfTheParser) {
  for (const char* const command : {"run", "test", "fuzz", "prove", "check", "serve", "bank"}) {
    const std::string help = run_drawproof({command, "--help"}).out;
    EXPECT_NE(help.find(" VALUE"), std::string::npos) << help;
    EXPECT_FALSE(std::regex_search(help, std::regex(R"(\b(TEXT|U?INT|FLOAT)\b|Exit codes:)")))
        << help;
  }
}

TEST(Help, BeginsWithRunAndGroupsTheCommands) {
  const std::string help = run_drawproof({"--help"}).out;
  EXPECT_NE(help.find("Simulate:\n  run "), std::string::npos) << help;
  EXPECT_LT(help.find("Simulate:"), help.find("Investigate:"));
  EXPECT_LT(help.find("Investigate:"), help.find("Run the lottery:\n  serve "));
  EXPECT_NE(help.find("Run the lottery:\n  serve "), std::string::npos) << help;
}

}  // namespace
}  // namespace cli_test
