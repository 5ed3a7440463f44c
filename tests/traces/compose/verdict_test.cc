// What `test` and `fuzz` report: findings, what was checked, mistakes in the set-up, and progress.
#ifdef __x86_64__
#include <filesystem>

#include "tests/traces/compose/compose_command.h"

namespace compose_command_test {
namespace {

class Verdict : public ComposeCommand {
 protected:
  // Runs one of the two commands, as the seed decides.
  static std::string either(const std::string& one, const std::string& other) {
    return "if [ $(od -An -N1 -tu1 /dev/urandom) -lt 128 ]; then " + one + "; else " + other +
           "; fi; exit 1";
  }
  std::size_t findings_of_seeds() {
    const Ended ended = expect({"test", "compose.yaml", "--seeds", "1..12", "--json"}, 1);
    return input::parse_json(ended.out, "output").at("findings").size();
  }
};

TEST_F(Verdict, TwoMessagesOfOneCheckAreTwoFindingsWithTraces) {
  client("a", either("echo too many seats are sold", "printf 'a refund is missing'"));
  EXPECT_EQ(findings_of_seeds(), 2U);
  const Ended ended = expect(
      {"fuzz", "compose.yaml", "--runs", "12", "--seed-base", "1", "--junit", "j.xml", "--json"},
      1);
  const auto findings = input::parse_json(ended.out, "output").at("findings");
  ASSERT_EQ(findings.size(), 2U);
  for (const auto& finding : findings) {
    const std::string message = finding.at("message");
    expect({"replay", finding.at("trace")}, 1, {message});
  }
  EXPECT_TRUE(has(read("j.xml"), "failures=\"2\""));
  EXPECT_TRUE(has(read("j.xml"), "a refund is missing") && has(read("j.xml"), "too many seats"));
}

TEST_F(Verdict, SoAreTwoReasonsForWhichAServerDoesNotRecover) {
  top_ = "x-drawproof: {duration: 5s, grace: 8s, faults: [crash]}\n";
  add("db",
      "if [ -e /reason ]; then cat /reason; exit 1; fi\n(" +
          either("echo the log is torn", "echo it is locked") + ") >/reason; exec sleep 999",
      "restart: always, healthcheck: {test: pidof sleep}");
  EXPECT_EQ(findings_of_seeds(), 2U);
}

TEST_F(Verdict, NumbersAndIdsInAMessageMayVary) {
  client("a",
         "echo order $(cat /proc/sys/kernel/random/uuid) has $(od -An -N1 -tu1 /dev/urandom | "
         "tr -d ' ') seats; exit 1");
  EXPECT_EQ(findings_of_seeds(), 1U);
}

TEST_F(Verdict, ShrinkingDoesNotTurnOneFindingIntoAnother) {
  top_ = "x-drawproof: {duration: 10s, faults: [crash]}\n";
  add("a",
      "if [ -e /begun ]; then echo it has crashed; else : >/begun; sleep 20; echo it is late; fi; "
      "exit 1",
      "x-drawproof: {role: client, faults: all}");
  expect({"test", "compose.yaml", "--seeds", "1..100", "--stop-at-first"}, 1,
         {"it has crashed", "1 fault is enough", "it has crashed"});
}

TEST_F(Verdict, ARunThatHangsKeepsATraceWithItsFaults) {
  top_ = "x-drawproof: {duration: 1m, faults: [crash]}\n";
  add("server", "while [ -e /started ]; do :; done; : >/started; exec sleep 9999");
  for (const std::vector<std::string>& words :
       {std::vector<std::string>{"test", "compose.yaml", "--seeds", "1..1", "--hang-after", "1"},
        {"fuzz", "compose.yaml", "--runs", "1", "--seed-base", "1", "--hang-after", "1s"}}) {
    std::filesystem::remove_all(folder_.file("findings"));
    const std::string out = expect(words, 5).out;
    const std::string file = "findings/" + cli_test::after(out, " findings/");
    const auto trace = input::parse_json(read(file), file);
    EXPECT_EQ(trace.at("plan").at("faults").at(0).at("kind"), "crash");
  }
}

TEST_F(Verdict, ItSaysWhatWasChecked) {
  add("db", asserts("always", R"("condition": true)") + "sleep 999", "healthcheck: {test: 'true'}");
  client("a", "sleep 20");
  const Ended ended =
      expect_of_seeds(0, {"the exit code of a; the health of db; 1 assertion", "PASS"});
  EXPECT_FALSE(has(ended.out, "nothing checks"));
}

TEST_F(Verdict, ItIsInconclusiveIfNoFaultHasTakenEffect) {
  top_ = "x-drawproof: {faults: [partition]}\n";
  accepted_ = "---\nx-drawproof: {accept: [no_check, no_write]}\n";
  add("alone", "sleep 999");
  const std::vector<std::string> texts{"no fault took effect", "no target: partition"};
  expect_of_seeds(6, texts);
  expect({"test", "compose.yaml", "--seed", "1"}, 6, texts);
  expect({"test", "compose.yaml", "--seeds", "1..2", "--json"}, 6, texts);
  expect({"fuzz", "compose.yaml", "--runs", "2"}, 6, texts);
  expect({"fuzz", "compose.yaml", "--runs", "2", "--annotations", "--summary", "s.md"}, 6,
         {"::error title=INCONCLUSIVE::no fault took effect"});
  EXPECT_TRUE(has(read("s.md"), "no fault took effect"));
  EXPECT_FALSE(has(expect_calm(0, {"Accepted"}).out, "no fault took effect"));
}

TEST_F(Verdict, ItIsInconclusiveIfAServerIsDownUnnoticed) {
  add("shop", "echo no such module; exit 1");
  client("a", "true");
  expect_of_seeds(6, {"no such module", "Because        shop fails even without faults"});
}

TEST_F(Verdict, AKindThatNoProjectCanDrawIsRefusedIfItIsTheOnlyOne) {
  add("a", "sleep 999");
  for (const std::string kind : {"call_error", "isolate_leader"}) {
    top_ = "x-drawproof: {faults: [" + kind + "]}\n";
    expect_of_seeds(2, {"line 1", kind + " cannot strike"});
    top_ = "x-drawproof: {faults: [crash, " + kind + "]}\n";
    expect_of_seeds(6, {"INCONCLUSIVE", "have no target: " + kind});
  }
}

TEST_F(Verdict, AServerThatCanNeverStartEndsTheCommandAfterOneRun) {
  add("shop", "/usr/bin/python3 -S -c 'import no_such_module'", "restart: always");
  client("a", "sleep 9999");
  const Ended ended = expect({"test", "compose.yaml"}, 1,
                             {"Its last lines:", "    Traceback", "ModuleNotFoundError",
                              "5 times in a row", "1 of 100", "FAIL"});
  EXPECT_TRUE(has(ended.out, "ModuleNotFoundError"));
  expect({"fuzz", "compose.yaml", "--runs", "1", "--junit", "j.xml"}, 1);
  EXPECT_TRUE(has(read("j.xml"), "ModuleNotFoundError"));
}

TEST_F(Verdict, AServerMayFailUntilAnotherIsUp) {
  const auto add_both = [this](const std::string& delay) {
    services_.clear();
    add("db", "sleep " + delay +
                  "; exec /usr/bin/python3 -S -c 'import socket, time; "
                  "server = socket.create_server((\"\", 80)); time.sleep(9999)'");
    add("shop", "bash -c ': </dev/tcp/db/80' && sleep 9999",
        "restart: always, healthcheck: {test: 'pidof sleep'}");
  };
  add_both("50");
  expect_calm(0, {});
  add_both("9999");
  expect_calm(1, {"Connection refused", "11 times in a row"});
}

TEST_F(Verdict, ProgressGoesIntoAPipeToo) {
  add("db", "sleep 999");
  expect_of_seeds(0);
  const Ended ended = cli_test::run_program(
      "/bin/sh", {"-c", "\"$0\" test compose.yaml --seeds 4..5 2>&1", cli_test::drawproof()}, 0, {},
      {folder_.path(), ""});
  EXPECT_TRUE(has(ended.out, "starting db") && has(ended.out, "running seed 4")) << ended.out;
}

TEST_F(Verdict, NoControlCharacterReachesTheTerminal) {
  client("a", R"sh(printf '\033]0;title\007\033[31m1 test\033[0m \302\233failed\b\r\n'; exit 1)sh");
  add("b",
      R"sh(printf '%s\n' '{"antithesis_assert": {"message": "\u001b[2Jclaim", "assert_type": "sometimes", "condition": false}}' >>$ANTITHESIS_OUTPUT_DIR/sdk.jsonl)sh");
  for (const std::vector<std::string>& words :
       {std::vector<std::string>{"test", "compose.yaml", "--seed", "1", "--live"},
        {"test", "compose.yaml"},
        {"fuzz", "compose.yaml", "--runs", "1", "--annotations"}}) {
    const Ended ended = expect(words, 1, {"after \"1 test ?failed?\""});
    EXPECT_EQ((ended.out + ended.err).find_first_of("\a\b\r\x1b\x9b"), std::string::npos);
  }
  EXPECT_FALSE(has(expect({"campaign", "show", "campaign.db"}, 0, {"claim"}).out, "\x1b"));
}

TEST_F(Verdict, OneSeedShowsWholeLines) {
  client("a", R"sh(printf '%0300d and the reason\n' 0)sh");
  expect_calm(0, {std::string(300, '0') + " and the reason"});
}

}  // namespace
}  // namespace compose_command_test
#endif
