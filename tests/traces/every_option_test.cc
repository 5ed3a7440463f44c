// Runs every option that --help lists, on each kind of system. An option for which the help names
// another system must be refused. A new option fails these tests until it has a sample here.
#include <gtest/gtest.h>

#include <filesystem>
#include <map>
#include <sstream>

#include "system/input/input.h"
#include "tests/support/directories.h"
#include "tests/traces/program.h"

namespace every_option_test {
namespace {

using cli_test::Ended;
using Words = std::vector<std::string>;

Words words_of(const std::string& text) {
  std::istringstream words(text);
  return {std::istream_iterator<std::string>(words), {}};
}

struct Listed {
  Words spellings;
  std::string help;
};

std::vector<Listed> options_in(const std::string& help) {
  std::vector<Listed> options;
  std::istringstream lines(help.substr(help.find("\nOptions:")));
  for (std::string line; std::getline(lines, line);) {
    if (line.starts_with("  -")) {
      std::string names = words_of(line).front();
      std::ranges::replace(names, ',', ' ');
      options.push_back({words_of(names), ""});
    }
    if (!options.empty()) {
      options.back().help += line + "\n";
    }
  }
  return options;
}

// How a command is called.
struct Usage {
  std::string words;  // that each call has
  // Those that keep a call short or make it complete. Each group is left out if it has the option.
  Words usual = {};
};

struct Tried {
  std::string program;
  std::string other_system;  // as the help names it
  std::map<std::string, Usage> commands;
  // What follows an option, by "COMMAND OPTION" or else by "OPTION". After "!" there are the groups
  // of Usage::usual that are left out, by their first word.
  std::map<std::string, std::string> samples;
};

// Files that begin with "new" must exist afterwards.
std::map<std::string, std::string> common_samples() {
  const std::string of_sweep = " --seeds 1..1 ! --seed";
  std::map<std::string, std::string> samples{
      {"--seed", "1"},
      {"--seeds", "1..2 ! --seed"},
      {"--plan", "plan.json"},
      {"--workload", "workload.json"},
      {"--repeat", "100" + of_sweep},
      {"--stop-at-first", of_sweep},
      {"fuzz --stop-at-first", ""},
      {"--stop-on", "S1" + of_sweep},
      {"--jobs", "1"},
      {"run --jobs", "1" + of_sweep},
      {"--hang-after", "10m" + of_sweep},
      {"fuzz --hang-after", "10m"},
      {"fuzz --repeat", "100"},
      {"--save-traces", "new" + of_sweep},
      {"--save-trace", "new.json"},
      {"--digests", of_sweep},
      {"--explain", "2runs"},
      {"--budget", "2runs"},
      {"--shrink", "2runs"},
      {"--findings", "folder"},
      {"--from", "1"},
      {"--until", "2"},
      {"--color", "never"},
      {"--request", "POST"},
      {"--site", "POST"},
      {"--regressions", "folder" + of_sweep},
      {"--compose", "compose.yaml"},
      {"fuzz --compose", "compose.yaml ! compose.yaml"},
      {"prove --compose", "compose.yaml ! compose.yaml"},
      {"--file", "compose.yaml --file more.yaml"},
      {"--time", "100ms ! --runs"},
      {"prove --time", "1h"},
      {"--runs", "2"},
      {"--seed-base", "1"},
      {"--search", "seeds"},
      {"--db", "new.db"},
      {"--resume", ""},
      {"--shard", "0/1"},
      {"prove --shard", "0/100"},
      {"prove --until", "60"},
      {"explain --output", "new.json --budget 2runs ! --budget"},
      {"--junit", "new.xml"},
      {"--sarif", "new.sarif"},
      {"--summary", "new.yml"},
      {"--only", "faults"},
      {"--faults", "1"},
      {"--requests", "* --only orders"},
      {"--at-once", "2 --only orders"},
      {"--preemptions", "1 --only orders"},
      {"--reduction", "tables --only orders"},
      {"--aim", "2" + of_sweep},
      {"--memory", "100"},
      {"--lasts", "1s"},
      {"--output", "new.out"},
      {"--break", "1"},
      {"--disks", "new"},
      {"--without", "all"},
      {"--command", "hosts"},
      {"--script", "script.txt"},
      {"--futures", "2runs"},
      {"--format", "shiviz"}};
  for (const char* const flag :
       {"--no-faults", "--print-plan", "--print-workload", "--print-scenario", "--repeat-check",
        "--force", "--json", "--quiet", "--live", "--verify", "--brief", "--no-run",
        "--annotations", "--calls", "--no-calls"}) {
    samples[flag] = "";
  }
  return samples;
}

// On holds.json, fails.json and campaign.db.
std::map<std::string, Usage> commands_of_files() {
  return {{"replay", {"holds.json"}},
          {"explain", {"fails.json", {"--budget 0"}}},
          {"shrink", {"fails.json", {"--budget 2runs", "--force"}}},
          {"debug", {"holds.json", {"--command faults"}}},
          {"view", {"fails.json"}},
          {"export", {"holds.json", {"--format jsonl"}}},
          {"diff", {"holds.json holds.json"}},
          {"campaign show", {"campaign.db"}},
          {"report", {"campaign.db", {"--output new.html"}}}};
}

class EveryOption : public testing::Test {
 protected:
  Ended call(const std::string& words) const {
    return cli_test::run_program(tried_.program, words_of(words), 0, {}, {folder_.path(), ""});
  }

  void prepare(const std::string& words, int code, const std::string& output = "") const {
    const Ended ended = call(words);
    ASSERT_EQ(ended.code, code) << words << "\n" << ended.out << ended.err;
    if (!output.empty()) {
      folder_.write(output, ended.out);
    }
  }

  void try_all() {
    folder_.write("script.txt", "hosts\n");
    std::filesystem::create_directory(folder_.file("folder"));
    tried_.samples.merge(common_samples());
    tried_.commands.merge(commands_of_files());
    for (const auto& [command, usage] : tried_.commands) {
      const std::vector<Listed> options = options_in(call(command + " --help").out);
      EXPECT_GE(options.size(), 2U) << command;
      for (const Listed& option : options) {
        for (const std::string& spelling : option.spellings) {
          try_option(command, option, spelling);
        }
      }
    }
  }

  support::Folder folder_;
  Tried tried_;

 private:
  std::optional<std::string> sample_of(const std::string& command, const Listed& option) const {
    for (const std::string& key :
         {command + " " + option.spellings.back(), option.spellings.back()}) {
      if (tried_.samples.contains(key)) {
        return tried_.samples.at(key);
      }
    }
    return std::nullopt;
  }

  void try_option(const std::string& command, const Listed& option, const std::string& spelling) {
    // Naming a Compose file makes that the system.
    const bool has_compose_file = std::filesystem::exists(folder_.file("compose.yaml"));
    const std::string& name = option.spellings.back();
    if (name == "--help" || ((name == "--compose" || name == "--file") && !has_compose_file)) {
      return;
    }
    const std::optional<std::string> sample = sample_of(command, option);
    if (!sample) {
      ADD_FAILURE() << "expected a sample for " << command << " " << spelling;
      return;
    }
    const std::string value = sample->substr(0, sample->find('!'));
    Words left_out = words_of(sample->substr(value.size()));
    std::ranges::copy(option.spellings, std::back_inserter(left_out));
    const Usage& usage = tried_.commands.at(command);
    std::string line = command + " " + usage.words;
    for (const std::string& group : usage.usual) {
      line += std::ranges::count(left_out, words_of(group).front()) == 0 ? " " + group : "";
    }
    line += " " + spelling + " " + value;
    expect_result(line, option.help.find(tried_.other_system) != std::string::npos);
  }

  void expect_result(const std::string& line, bool is_for_other_system) const {
    const Ended ended = call(line);
    if (is_for_other_system) {
      EXPECT_EQ(ended.code, 2) << line;
      EXPECT_NE(ended.err.find(": it is only for "), std::string::npos) << line << "\n"
                                                                        << ended.err;
      return;
    }
    // The Compose project has no requests, so a search of their orders is incomplete.
    const bool orders_requests =
        line.find("--only orders") != std::string::npos ||
        (line.starts_with("prove") && line.find("--only") == std::string::npos &&
         std::filesystem::exists(folder_.file("compose.yaml")));
    EXPECT_EQ(ended.code, orders_requests ? 6 : 0) << line << "\n" << ended.out << ended.err;
    for (const std::string& word : words_of(line)) {
      if (word.starts_with("new")) {
        EXPECT_GT(std::filesystem::remove_all(folder_.file(word)), 0U) << line;
      }
    }
  }
};

TEST_F(EveryOption, WorksForTheLottery) {
  tried_ = {
      .program = cli_test::drawproof(),
      .other_system = "Only for a Compose file",
      .commands = {{"run", {"", {"--scenario tiny", "--seed 1"}}},
                   {"fuzz", {"", {"--scenario tiny", "--runs 1"}}},
                   {"prove", {"", {"--buyers 1", "--keys 1", "--path bank", "--shard 0/500"}}}},
      .samples = {{"--scenario", "tiny"},
                  {"--list", ""},
                  {"--verbose", ""},
                  {"run --digests", "new.txt --seeds 1..1 ! --seed"},
                  {"--quota", "quota.json --seeds 1..1 ! --seed"},
                  {"--save-draws", "new.json"},
                  {"--follow", "app-1"},
                  {"--service", "app-1"},
                  {"--with", "crash:app-1@1+1"},
                  {"--buyers", "1"},
                  {"--tickets", "1"},
                  {"--keys", "1"},
                  {"--path", "bank"},
                  {"--also", "numbers"}}};
  folder_.write("plan.json", R"({"version": 1, "faults": [{"kind": "crash", "at_ms": 1000,
      "for_ms": 500, "hosts": ["app-1"]}]})");
  folder_.write("quota.json", R"({"version": 1, "quotas": [{"scenario": "tiny", "seeds": 1,
      "at_least": {}}]})");
  prepare("run --scenario tiny --print-workload", 0, "workload.json");
  input::Json stuck = input::read_json_file(folder_.file("workload.json"));
  stuck["users"][0]["intents"][0]["tries"] = {{{"think_ms", 86'400'000}}};
  folder_.write("stuck.json", stuck.dump());
  prepare(
      "run --scenario tiny --no-faults --workload stuck.json --explain 0 --save-trace fails.json",
      3);
  prepare("run --scenario tiny --save-trace holds.json", 0);
  prepare("fuzz --scenario tiny --runs 1", 0);
  try_all();
}

TEST_F(EveryOption, WorksForATrial) {
  tried_ = {.program = support::build_directory() + "/shop_trial",
            .other_system = "Only for",
            .commands = {{"run", {"", {"--seed 1"}}},
                         {"fuzz", {"", {"--runs 1"}}},
                         {"prove", {"", {"--shard 0/100"}}}},
            .samples = {{"--scenario", "shop"},
                        {"--follow", "shop"},
                        {"--service", "shop"},
                        {"--with", "pause:shop@1+1"}}};
  folder_.write("spoilt.json", R"({"version": 1, "steps": [{"at_ms": 1, "what": "spoil"}]})");
  prepare("run --seed 1 --print-plan", 0, "plan.json");
  prepare("run --seed 1 --print-workload", 0, "workload.json");
  prepare("run --seed 1 --workload spoilt.json --save-trace fails.json", 1);
  prepare("run --seed 1 --save-trace holds.json", 0);
  prepare("fuzz --runs 1", 0);
  try_all();
}

#if defined(__x86_64__) && !defined(DRAWPROOF_NO_GUESTS)
TEST_F(EveryOption, WorksForAComposeFile) {
  tried_ = {.program = cli_test::drawproof(),
            .other_system = "Only for the lottery",
            .commands = {{"test", {"compose.yaml", {"--seed 1"}}},
                         {"init", {"compose.yaml"}},
                         {"config", {"compose.yaml"}},
                         {"fuzz", {"", {"compose.yaml", "--runs 1"}}},
                         {"prove", {"", {"compose.yaml", "--shard 0/100"}}}},
            .samples = {{"--scenario", "shop"},
                        {"--follow", "server"},
                        {"--service", "server"},
                        {"--with", "pause:server@1+1"},
                        {"--buyers", "1"},
                        {"--tickets", "1"},
                        {"--keys", "1"},
                        {"--path", "bank"},
                        {"--also", "numbers"}}};
  folder_.write("compose.yaml", R"(name: shop
x-drawproof: {duration: 4s, grace: 12s, faults: [crash], linger: 0s,
              accept: [no_check, no_write, no_fault]}
services:
  server: {command: "sh -c 'while :; do echo >/file; sleep 1; done'", restart: always}
  audit:
    command: sh -c 'exit $$CODE'
    environment: {CODE: "${AUDIT_CODE:-0}"}
    x-drawproof: {role: final}
)");
  folder_.write("more.yaml", "services: {server: {restart: always}}\n");
  prepare("test compose.yaml --print-plan", 0, "plan.json");
  prepare("test compose.yaml --print-workload", 0, "workload.json");
  ::setenv("AUDIT_CODE", "1", 1);
  prepare("test compose.yaml --seed 1 --save-trace fails.json", 1);
  ::unsetenv("AUDIT_CODE");
  prepare("test compose.yaml --seed 1 --save-trace holds.json", 0);
  prepare("fuzz compose.yaml --runs 1", 0);
  try_all();
}
#endif

}  // namespace
}  // namespace every_option_test
