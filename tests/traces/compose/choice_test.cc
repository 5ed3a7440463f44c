// How a command line chooses a Compose file as its system, and which files its commands replace.
#ifdef __x86_64__
#include <gtest/gtest.h>

#include <filesystem>

#include "tests/support/directories.h"
#include "tests/traces/compose/compose_command.h"

namespace compose_command_test {
namespace {

class SystemChoice : public ComposeCommand {
 protected:
  void add_idle_server() {
    top_ = "name: shop\nx-drawproof: {duration: 4s, grace: 2s, faults: [crash]}\n";
    add("server", "while :; do echo >/file; sleep 1; done");
  }
};

TEST_F(SystemChoice, AValueThatEndsInYmlNamesNoComposeFile) {
  expect({"fuzz", "--scenario", "tiny", "--runs", "1", "--summary", "out.yml"}, 0, {"fuzz  tiny"});
  EXPECT_FALSE(read("out.yml").empty());
}

TEST_F(SystemChoice, AComposeFileMayFollowAnyOption) {
  add_idle_server();
  expect({"fuzz", "--runs", "1", "--scenario", "compose.yaml"}, 0, {"fuzz  shop"});
  expect({"fuzz", "--runs", "1", "--scenario", "shop", "compose.yaml"}, 0, {"fuzz  shop"});
  expect({"prove", "--memory", "100", "compose.yaml", "--only", "faults", "--shard", "0/100"}, 0);
  expect({"prove", "compose.yaml", "--only", "calls", "--lasts", "1s"}, 2,
         {"each fault has its own length"});
  expect({"prove", "compose.yaml", "--buyers", "2"}, 2, {"--buyers: it is only for the lottery"});
}

TEST_F(SystemChoice, TestTakesAPlanAndRefusesOneThatNeverStrikes) {
  add_idle_server();
  const auto plan = [&](const std::string& host, const std::string& at_ms) {
    return folder_.write("plan.json", R"({"version": 1, "faults": [{"kind": "crash", "for_ms": 500,
        "at_ms": )" + at_ms + R"(, "hosts": [")" +
                                          host + R"("]}]})");
  };
  expect({"test", "compose.yaml", "--seed", "1", "--plan", plan("server", "1234")}, 0,
         {"1.2", "crash", "Faults         1"});
  expect({"test", "compose.yaml", "--seeds", "1..2", "--plan", "plan.json", "--hang-after", "10m"},
         0, {" 2 faults"});
  expect({"test", "compose.yaml", "--seed", "1", "--plan", plan("sever", "1234")}, 2,
         {"plan.json", "sever"});
  expect({"test", "compose.yaml", "--seeds", "1..1", "--plan", plan("server", "99000")}, 2,
         {"none of its faults struck"});
  folder_.write("steps.json", R"({"version": 1, "steps": [{"at_ms": 1, "what": "buy"}]})");
  expect({"test", "compose.yaml", "--workload", "steps.json"}, 2,
         {"steps.json: steps: expected none"});
}

TEST_F(SystemChoice, OnlyForceReplacesAFileOfSomebodyElse) {
  add_fragile_server();
  expect({"test", "compose.yaml", "--explain", "0", "--save-traces", "all"}, 1);
  const std::string trace = std::filesystem::directory_iterator(folder_.file("all"))->path();
  const std::vector<std::vector<std::string>> lines{
      {"view", trace, "-o"},
      {"export", trace, "--format", "chrome", "-o"},
      {"shrink", trace, "--budget", "1runs", "-o"},
      {"explain", trace, "--budget", "1runs", "-o"},
      {"fuzz", "--scenario", "tiny", "--runs", "1", "--junit"},
      {"fuzz", "--scenario", "tiny", "--runs", "1", "--sarif"},
      {"prove", "--faults", "0", "--buyers", "1", "--keys", "1", "--path", "bank", "--junit"},
      {"run", "--scenario", "tiny", "--seeds", "1..1", "--digests"}};
  for (std::vector<std::string> words : lines) {
    words.push_back(folder_.write("notes", "mine\n"));
    expect(words, 2, {"notes exists; --force replaces it"});
    EXPECT_EQ(read("notes"), "mine\n") << words.front();
    words.emplace_back("--force");
    expect(words, 0);
    EXPECT_NE(read("notes"), "mine\n") << words.front();
    words.pop_back();
    expect(words, 0);  // now the file is its own
  }
}

TEST_F(SystemChoice, ASummaryOfACampaignNamesItsComposeFileAndNeedsNone) {
  add_fragile_server();
  add("other", "sleep 999", "environment: {A: '${WORD}', B: '${API_TOKEN}'}");
  {
    const Variable word("WORD", "two words");
    const Variable token("API_TOKEN", "very-secret-value");
    expect({"fuzz", "compose.yaml", "--seed-base", "1", "--stop-at-first", "--shrink", "0"}, 1);
  }
  std::filesystem::remove(folder_.file("compose.yaml"));
  const Ended shown = cli_test::run_program(
      cli_test::drawproof(), {"campaign", "show", "campaign.db"}, 0, {}, {folder_.path(), ""});
  EXPECT_EQ(shown.code, 0) << shown.err;
  EXPECT_TRUE(has(shown.out, R"(WORD='two words' API_TOKEN="${API_TOKEN?}" )")) << shown.out;
  EXPECT_TRUE(has(shown.out, " test compose.yaml --seed ")) << shown.out;
  const Ended json = expect({"campaign", "show", "campaign.db", "--json"}, 0);
  EXPECT_NE(input::parse_json(json.out, "output").at("program"), "");
}

TEST_F(SystemChoice, EachFindingOfADatabaseGetsTheCommandOfItsOwnSystem) {
  add_fragile_server();
  expect({"fuzz", "compose.yaml", "--seed-base", "1", "--stop-at-first", "--shrink", "0"}, 1);
  expect({"fuzz", "--scenario", "quick", "--seed-base", "1", "--runs", "1"}, 0);
  expect({"campaign", "show", "campaign.db"}, 0, {" test compose.yaml --seed "});
  expect({"campaign", "show", "campaign.db", "--json"}, 0, {" test compose.yaml --seed "});
}

TEST_F(SystemChoice, NeitherAFindingNorATemporaryFileReplacesAFileOfSomebodyElse) {
  top_ = "name: shop\n";
  client("a", "exit 1");
  expect({"test", "compose.yaml"}, 1);
  const std::string trace = support::trace_in(folder_.file("findings/shop"), "-seed-1.json")
                                .substr(folder_.path().size() + 1);
  folder_.write(trace, "mine");
  expect({"test", "compose.yaml"}, 1, {"seed-1.json exists and is no trace"});
  EXPECT_EQ(read(trace), "mine");
  folder_.write("trace.json.part", "mine");
  expect({"test", "compose.yaml", "--seed", "1", "--save-trace", "trace.json"}, 1);
  EXPECT_EQ(read("trace.json.part"), "mine");
  const std::string of_lottery =
      support::source_directory() + "/tests/e2e/released/580e893b/trace.json";
  expect({"diff", "trace.json", of_lottery}, 2, {"expected the trace of a Compose file"});
}

}  // namespace
}  // namespace compose_command_test
#endif
