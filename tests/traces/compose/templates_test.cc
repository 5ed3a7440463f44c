// Antithesis's test templates, and ANTITHESIS_STOP_FAULTS.
#include "tests/traces/compose/compose_command.h"

namespace compose_command_test {
namespace {

class TestTemplates : public ComposeCommand {
 protected:
  TestTemplates() {
    top_ = "x-drawproof: {duration: 20s, faults: [crash]}\n";
    folder_.write(
        "setup.sh",
        R"(echo '{"antithesis_setup": {}}' >>$ANTITHESIS_OUTPUT_DIR/sdk.jsonl; sleep 999)");
    services_ =
        "  tests: {command: sh /app/setup.sh, volumes: [.:/app, './v1:/opt/antithesis/test/v1']}\n";
  }
  void command(const std::string& path, const std::string& script) {
    std::filesystem::create_directories(folder_.file("v1/" + path.substr(0, path.find('/'))));
    std::filesystem::permissions(folder_.write("v1/" + path, "#!/bin/sh\nset -e\n" + script),
                                 std::filesystem::perms::owner_all);
  }
  void without_faults() { top_ = "x-drawproof: {duration: 20s, faults: none}\n"; }
};

TEST_F(TestTemplates, EachKindRunsAtItsTime) {
  without_faults();
  const std::string after_first = "[ -e /ready ]; [ ! -e /other ]; ";
  const std::string alone = "[ -z \"$(ls /drivers)\" ]; ";
  const std::string drive = ": >/drivers/$$; sleep 1; rm /drivers/$$; ";
  command("main/first_prepare", "[ ! -e /ready ]; sleep 1; mkdir /drivers; : >/ready");
  command("main/parallel_driver_buy", after_first + "[ ! -e /serial ]; [ ! -e /single ]; " + drive);
  command("main/serial_driver_sweep",
          after_first + alone + ": >/serial; " + drive + "rm /serial; ");
  command("main/singleton_driver_all", after_first + alone + "mkdir /single; " + drive);
  command("main/anytime_look", after_first);
  command("main/eventually_whole", after_first);
  command("main/finally_sum", after_first + alone);
  command("main/helper_common", "exit 1");
  command("other/parallel_driver_else", "[ ! -e /ready ]; : >/other; ");
  expect({"test", "compose.yaml", "--seeds", "1..2"}, 0, {"the test commands of tests"});
  std::string all;
  for (int seed = 1; seed <= 16; ++seed) {
    all += expect({"test", "compose.yaml", "--seed", std::to_string(seed)}, 0).out;
  }
  for (const char* const name :
       {"first_prepare", "driver_buy", "driver_sweep", "driver_all", "anytime_look",
        "eventually_whole", "finally_sum", "driver_else"}) {
    EXPECT_TRUE(has(all, std::string(name) + " ends with code 0")) << name;
  }
}

TEST_F(TestTemplates, AnExitCodeIsAPropertyAndParallelDriversOverlap) {
  without_faults();
  command("main/parallel_driver_buy",
          "mkdir /seat || { echo sold twice; exit 3; }; sleep 0.1; rmdir /seat");
  expect_of_seeds(
      1, {"main/parallel_driver_buy must succeed", "ends with code 3, after \"sold twice\""});
}

TEST_F(TestTemplates, ACommandThatAFaultKillsHasNotFailedAndNoFinalOneFollows) {
  command("main/first_prepare", "mkdir /began; sleep 5");
  command("main/serial_driver_move", ": >/moving; sleep 2; rm /moving");
  command("main/singleton_driver_move", ": >/moving; sleep 12; rm /moving");
  command("main/finally_sum", "[ ! -e /moving ]");
  expect_of_seeds(0);
  command("main/eventually_sum", "[ ! -e /moving ]");
  expect_of_seeds(1, {"main/eventually_sum must succeed"});
}

TEST_F(TestTemplates, ACommandMustEnd) {
  command("main/singleton_driver_wait", "sleep 9999");
  expect_calm(1, {"main/singleton_driver_wait must end"});
}

TEST_F(TestTemplates, WithoutTheSetupMessageTheVerdictSaysThatNoneHasRun) {
  folder_.write("setup.sh", "sleep 999");
  command("main/anytime_look", "exit 1");
  folder_.write("v1/main/first_plain", "");
  expect_calm(6, {"first_plain is left out", "no test command has run"});
}

TEST_F(TestTemplates, StopFaultsEndsFaultsAndKeepsNewOnesAway) {
  top_ = "x-drawproof: {duration: 30s, faults: [crash, partition], retries: own}\n";
  services_ = "  bank: {x-drawproof: {builtin: bank, faults: all}}\n";
  client("buyer",
         "set -e; sleep 10; $STOP 15; sleep 2\n"
         "for i in $(seq 12); do curl -sSf -m 1 -o /dev/null bank:12111; sleep 1; done");
  const std::string script = read("buyer.sh");
  folder_.write("buyer.sh", "STOP=true\n" + script);
  expect({"test", "compose.yaml", "--seeds", "1..12", "--explain", "0"}, 1);
  folder_.write("buyer.sh", "STOP=$ANTITHESIS_STOP_FAULTS\n" + script);
  expect_of_seeds(0);
}

TEST_F(TestTemplates, ANoteNamesAProgramWithAnUnknownPrefix) {
  command("main/paralel_driver_buy", "exit 1");
  expect_calm(0, {"main/paralel_driver_buy is left out, because its name begins with none of"});
}

}  // namespace
}  // namespace compose_command_test
