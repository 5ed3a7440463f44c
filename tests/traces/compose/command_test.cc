// `drawproof test`, and the other commands with a Compose file. The services are shell scripts.
#ifdef __x86_64__
#include <gtest/gtest.h>

#include <csignal>
#include <cstdio>
#include <filesystem>

#include "system/input/input.h"
#include "tests/support/directories.h"
#include "tests/traces/compose/compose_command.h"

namespace compose_command_test {
namespace {

TEST_F(ComposeCommand, AServiceGetsItsSurroundingsAndChangesNoRealFile) {
  add("a", "echo $(id -u) $PWD $(uname -n) $GREETING; echo changed >/app/compose.yaml",
      "user: '77', working_dir: /new/folder, hostname: box, environment: {GREETING: hi}, "
      "x-drawproof: {role: client}");
  expect_calm(0, {"77 /new/folder box hi", "Digest", "PASS"});
  EXPECT_TRUE(input::read_text_file(folder_.file("compose.yaml"), 1000).starts_with("services"));
}

TEST_F(ComposeCommand, AProjectAndItsProgramsMayLieAmongTemporaryFiles) {
  const support::Folder project(P_tmpdir "/");
  const support::Folder programs(P_tmpdir "/");
  const support::Folder tools(P_tmpdir "/");
  const support::Folder unrelated(P_tmpdir "/");
  const std::string lock = unrelated.write("lock", "");
  const std::string program = programs.write(
      "a program", "#!/bin/sh\ntool " + project.write("word", "visible\n") + "; test ! -e $1");
  for (const std::string& file : {program, tools.write("tool", "#!/bin/sh\ncat $1")}) {
    std::filesystem::permissions(file, std::filesystem::perms::owner_all);
  }
  const std::string file =
      project.write("compose.yaml", "services:\n  a: {command: ['" + program + "', " + lock +
                                        "], environment: {PATH: '/usr/bin:" + tools.path() +
                                        "'}, x-drawproof: {role: client}}\n" + accepted_);
  expect({"test", file, "--seed", "1", "--no-faults"}, 0,
         {"a does not see this machine's " + lock, "\"visible\"", "PASS"});
}

TEST_F(ComposeCommand, AServiceWithARootFolderSeesNothingElse) {
  namespace fs = std::filesystem;
  const std::string root = folder_.file("root");
  for (const std::string file :
       {"/bin/sh", "/lib/x86_64-linux-gnu/libc.so.6", "/lib64/ld-linux-x86-64.so.2"}) {
    fs::create_directories(fs::path(root + file).parent_path());
    fs::copy_file(file, root + file);
  }
  folder_.write("root/word", "inside\n");
  fs::create_symlink("/word", root + "/link");
  fs::create_symlink("../../../../../usr/bin/env", root + "/escape");
  add("a", "read word </link; echo $word; test ! -e /usr/bin/env && test ! -e /escape",
      "x-drawproof: {role: client, root: root}");
  client("b", "test -e /usr/bin/env && test ! -e /word");
  expect_calm(0, {"\"inside\""});
}

TEST_F(ComposeCommand, ServicesStartInTheOrderOfTheirConditions) {
  add("last", "echo last", "x-drawproof: {role: final}");
  add("third", "echo third",
      "depends_on: {second: {condition: service_completed_successfully}}, x-drawproof: {role: "
      "client}");
  add("second", "sleep 3; echo second", "depends_on: {first: {condition: service_healthy}}");
  add("first", "sleep 9; echo first; : >/ready; sleep 999", "healthcheck: {test: test -e /ready}");
  expect_calm(0, {"\"first\"", "\"second\"", "\"third\"", "\"last\""});
}

TEST_F(ComposeCommand, ReplicasAreReachableByTheNameOfTheirService) {
  add("Web", "sleep 999", "deploy: {replicas: 2}");
  client("a", "echo $(getent hosts web-2 | wc -l) of $(getent ahostsv4 Web | grep -c STREAM)");
  expect_calm(0, {"1 of 2"});
}

TEST_F(ComposeCommand, AServerRestartsAsItsFileSaysAndKeepsItsDisk) {
  add("server", "echo x >>/starts; echo start $(wc -l </starts); exit 1",
      "restart: 'on-failure:2'");
  EXPECT_EQ(expect_calm(6, {"start 1", "start 2", "start 3"}).out.find("start 4"),
            std::string::npos);
}

TEST_F(ComposeCommand, AClientFailsByItsExitCodeOrByNotEnding) {
  client("a", "echo too bad; exit 3");
  expect_calm(1, {"a ends with code 3, after \"too bad\""});
  top_ = "x-drawproof: {grace: 20s}\n";
  folder_.write("a.sh", "sleep 999");
  expect_calm(1, {"a still runs"});
}

TEST_F(ComposeCommand, AServiceThatNeverGetsHealthyIsNamed) {
  top_ = "x-drawproof: {grace: 5s}\n";
  add("db", "sleep 999", "healthcheck: {test: echo not yet; false}");
  add("a", "true", "depends_on: {db: {condition: service_healthy}}, x-drawproof: {role: client}");
  expect_calm(1, {"a still waits for db to be healthy", "not yet"});
}

TEST_F(ComposeCommand, AServerThatFailsIsNotedAndNamedAsASuspect) {
  top_ = "x-drawproof: {grace: 5s}\n";
  add("web", "echo no key; exit 4");
  client("a", "true");
  expect_calm(6, {"note: in a run without faults, web ends with code 4, after \"no key\""});
  folder_.write("a.sh", "sleep 999");
  expect_of_seeds(1, {"`duration` and `grace`", "a must end", "; web ends with code 4"});
}

TEST_F(ComposeCommand, AServerWithAHealthCheckMustSurviveCrashes) {
  top_ = "x-drawproof: {duration: 10s, faults: [crash]}\n";
  add("db", "test -e /lock && exit 1; : >/lock; sleep 999", "healthcheck: {test: 'true'}");
  expect_of_seeds(1, {"12 of 12 seeds", "every server recovers: db ends with code 1"});
}

TEST_F(ComposeCommand, ARunWaitsForAServerThatStartsLate) {
  add("db", "sleep 999", "healthcheck: {test: 'true', interval: 20s}");
  add("worker", "echo works", "depends_on: {db: {condition: service_healthy}}");
  client("a", "true");
  expect_calm(0, {"works"});
}

TEST_F(ComposeCommand, AMissingProgramIsAnErrorOfTheFile) {
  services_ = "  a: {command: no-such-program}\n";
  expect_calm(2, {"compose.yaml: line 2", "there is no program no-such-program"});
}

TEST_F(ComposeCommand, AnInterruptDoesNotWaitForTheRunWithoutFaults) {
  top_ = "x-drawproof: {grace: 12h}\n";
  client("a", "while :; do sleep 0.01; done");
  folder_.write("compose.yaml", top_ + "services:\n" + services_);
  const Ended ended =
      cli_test::run_program(cli_test::drawproof(), {"test", "compose.yaml"}, SIGTERM,
                            std::chrono::milliseconds(500), {folder_.path(), ""});
  EXPECT_EQ(ended.signal, SIGTERM) << ended.err;
}

TEST_F(ComposeCommand, AppendedAssertionsAreProperties) {
  client("a", asserts("always", R"("condition": true)"));
  expect_of_seeds(0);
  folder_.write("a.sh", asserts("always", R"("condition": false, "details": {"sold": 6})"));
  expect_of_seeds(1, {"claim: a finds it false, with {\"sold\":6}"});
  folder_.write("a.sh", "echo '{oops' >>$ANTITHESIS_OUTPUT_DIR/sdk.jsonl");
  expect_calm(1, {"assertions can be read"});
}

TEST_F(ComposeCommand, SometimesAndReachableAreQuotas) {
  client("a", asserts("sometimes", R"("condition": false)"));
  expect_of_seeds(7, {"\"claim\" in 0 of 12 seeds"});
  folder_.write("a.sh", asserts("reachability", R"("hit": false)"));
  expect_of_seeds(7);
  folder_.write("a.sh", asserts("sometimes", R"("condition": false)") +
                            asserts("sometimes", R"("condition": true)"));
  expect_of_seeds(0);
}

TEST_F(ComposeCommand, AssertionsAndRandomNumbersGoThroughTheLibrary) {
  services_ = "  a: {command: ['" + support::build_directory() +
              "/asserter'], x-drawproof: {role: client}}\n";
  const Ended ended =
      expect({"test", "compose.yaml", "--seeds", "1..20", "--repeat-check", "--json"}, 1);
  const auto findings = input::parse_json(ended.out, "output").at("findings");
  ASSERT_EQ(findings.size(), 1U);
  EXPECT_EQ(findings[0].at("property"), "it is even");
  EXPECT_LT(findings[0].at("seeds"), 20);
}

TEST_F(ComposeCommand, FaultsWaitForTheSetup) {
  top_ = "x-drawproof: {duration: 10s, faults: [crash]}\n";
  add("server",
      "if [ -e /begun ] && [ ! -e /ready ]; then\n" +
          asserts("reachability", R"("must_hit": false)") +
          "fi\n: >/begun; sleep 20; : >/ready\n"
          R"(echo '{"antithesis_setup": {"status": "complete"}}' >>$ANTITHESIS_OUTPUT_DIR/sdk.jsonl; sleep 999)");
  EXPECT_EQ(expect_of_seeds(0).out.find(" 0 faults"), std::string::npos);
}

TEST_F(ComposeCommand, FaultsDoNotWaitForASetupThatComesAfterTheClients) {
  top_ = "x-drawproof: {faults: [crash]}\n";
  add("server",
      R"(sleep 12; echo '{"antithesis_setup": {}}' >>$ANTITHESIS_OUTPUT_DIR/sdk.jsonl; sleep 999)");
  client("a", "sleep 10");
  EXPECT_EQ(expect_of_seeds(0, {"faults do not wait for antithesis_setup"}).out.find(" 0 faults"),
            std::string::npos);
}

TEST_F(ComposeCommand, TheLastLineOfAHistoryNeedsNoLineBreak) {
  top_ = "x-drawproof: {history: {file: /h.edn, model: register}}\n";
  client("a",
         "echo '{:process 1 :type :invoke :f :read}' >>/h.edn\n"
         "printf '{:process 1 :type :ok :f :read :value 2}' >>/h.edn");
  expect_calm(1, {"the history is linearizable"});
}

TEST_F(ComposeCommand, ALostFirstWriteInEdnIsNoSuccess) {
  client("a",
         "for f in ':write :value 1' ':read :value nil'; do for t in invoke ok; do\n"
         "echo \"{:process 1 :type :$t :f $f}\" >>/h.edn; done; done");
  top_ = "x-drawproof: {history: {file: /h.edn, model: register}}\n";
  expect_calm(1, {"only without its reads"});
  top_ = "x-drawproof: {history: {file: /h.edn, model: register, nil_reads: value}}\n";
  expect_calm(1, {"the history is linearizable"});
  top_ = "x-drawproof: {history: {file: /h.edn, model: register, nil_reads: unknown}}\n";
  expect_calm(0, {});
}

TEST_F(ComposeCommand, AHistoryIsJudged) {
  top_ = "x-drawproof: {history: {file: /h.jsonl, model: register}}\n";
  const auto call = [](const std::string& f, const std::string& value) {
    return R"(for t in invoke ok; do echo '{"process": 1, "type": "'$t'", "f": ")" + f +
           R"(", "value": )" + value + "}'; done >>/h.jsonl\n";
  };
  client("writer", call("write", "1"));
  add("reader", call("read", "1"), "x-drawproof: {role: final}");
  expect_of_seeds(0);
  folder_.write("reader.sh", call("read", "2"));
  expect_of_seeds(1, {"the history is linearizable", "no order explains this"});
  folder_.write(
      "reader.sh",
      R"(echo '{"process": 2, "type": "invoke", "f": "read"}' >/t; echo '{"process": 2, "type": "ok", "f": "read", "value": 2}' >>/t; cat /t >>/h.jsonl)");
  expect_of_seeds(1, {"reader writes several events at once"});
  folder_.write("reader.sh", "true");
  folder_.write("writer.sh", "true");
  expect_of_seeds(7, {"nobody writes results to /h.jsonl"});
}

TEST_F(ComposeCommand, TheBankReportsADoubleCharge) {
  services_ = "  bank: {x-drawproof: {builtin: bank}}\n";
  client("shop",
         "for try in 1 2; do sleep 1; curl -s -u sk_test_1: -H Idempotency-Key:\\ try-$try "
         "-d 'amount=900&currency=eur&payment_method=pm_card_visa&confirm=true&metadata[order]=1' "
         "http://bank:12111/v1/payment_intents >/dev/null; done");
  expect({"test", "compose.yaml", "--seeds", "1..2", "--no-faults"}, 1,
         {"nobody pays twice", "POST /v1/payment_intents, key try-1",
          "POST /v1/payment_intents, key try-2"});
}

TEST_F(ComposeCommand, TheBanksOptionsReplaceItsDefaults) {
  services_ =
      "  bank: {command: --public-url http://pay.example --seed=5 --listen 0.0.0.0:80, "
      "x-drawproof: {builtin: bank}}\n";
  client("shop", "sleep 1; curl --silent --fail --output /dev/null http://bank/");
  expect_calm(0, {"The bank is open at http://pay.example"});
}

TEST_F(ComposeCommand, TheBankIsHealthyWhateverItsCheckSays) {
  services_ = "  bank: {healthcheck: {test: 'false'}, x-drawproof: {builtin: bank}}\n";
  add("a", "echo begins",
      "depends_on: {bank: {condition: service_healthy}}, x-drawproof: {role: client}");
  expect_calm(0, {"begins"});
}

TEST_F(ComposeCommand, TheCommandsOfTracesWork) {
  add_fragile_server();
  const std::string seed = cli_test::after(
      expect({"test", "compose.yaml"}, 1, {"claim", "FAULT", "crash"}).out, "the first is ");
  expect(
      {"test", "compose.yaml", "--seed", seed.substr(0, seed.find(':')), "--save-trace", "t.json"},
      1);
  EXPECT_EQ(expect({"replay", "--verify", "t.json"}, 1).err.find("changed"), std::string::npos);
  expect({"explain", "t.json"}, 0, {"without it: holds"});
  expect({"shrink", "t.json", "-o", "small.json"}, 0);
  expect({"view", "small.json", "-o", "t.html"}, 0);
  expect({"debug", "small.json"}, 0);
  expect({"diff", "t.json", "t.json"}, 0);
  folder_.write("server.sh", "sleep 999");
  expect({"replay", "t.json"}, 0, {"changed since the trace was made: server.sh"});
}

TEST_F(ComposeCommand, CampaignsWork) {
  add_fragile_server();
  expect({"fuzz", "compose.yaml", "--runs", "12", "--seed-base", "1", "--db", "c.db", "--junit",
          "junit.xml"},
         1, {"claim"});
  expect({"report", "c.db", "-o", "r.html"}, 0);
  EXPECT_NE(input::read_text_file(folder_.file("r.html"), 1 << 24).find("claim"),
            std::string::npos);
  EXPECT_NE(input::read_text_file(folder_.file("junit.xml"), 1 << 20).find("claim"),
            std::string::npos);
}

TEST_F(ComposeCommand, ACampaignBranchesFromQuotasAndListsThoseThatItNeverReached) {
  add("server", "if [ -e /begun ]; then\n" + asserts("sometimes", R"("condition": true)") +
                    "fi\n: >/begun\n"
                    R"(echo '{"antithesis_assert": {"message": "sold out", "hit": false, )"
                    R"("assert_type": "reachability"}}' >>$ANTITHESIS_OUTPUT_DIR/sdk.jsonl)"
                    "\nsleep 999");
  top_ = "x-drawproof: {duration: 10s, faults: [crash]}\n";
  expect({"fuzz", "compose.yaml", "--search", "guided", "--runs", "12", "--seed-base", "1", "--db",
          "c.db"},
         0);
  const Ended shown = expect(
      {"campaign", "show", "c.db"}, 0,
      {"Corpus         1 probes", "Quotas         1 of 2 reached\nNever reached  sold out\n"});
  EXPECT_EQ(shown.out.find("rare situations"), std::string::npos);
  expect({"report", "c.db", "-o", "r.html"}, 0);
  EXPECT_NE(input::read_text_file(folder_.file("r.html"), 1 << 24).find("reached: 1 of 2 probes"),
            std::string::npos);
}

TEST_F(ComposeCommand, ACampaignGoesOnWithItsVariables) {
  folder_.write("a.sh", "exit $1");
  services_ =
      "  a: {command: 'sh /app/a.sh ${CODE:-0}', volumes: [.:/app], x-drawproof: {role: client}}\n";
  ::setenv("CODE", "3", 1);
  expect({"fuzz", "compose.yaml", "--runs", "2", "--db", "c.db"}, 1);
  ::unsetenv("CODE");
  expect({"fuzz", "--resume", "--runs", "3", "--db=c.db"}, 1, {"a ends with code 3"});
}

TEST_F(ComposeCommand, ProveFindsTheLostAnswerThatChargesTwice) {
  top_ = "x-drawproof: {faults: [reset]}\n";
  services_ = "  bank: {x-drawproof: {builtin: bank}}\n";
  const std::string pay =
      "sleep 0.5; curl -s --retry 5 --retry-all-errors -u sk_test_1: "
      "http://bank:12111/v1/payment_intents "
      "-d 'amount=900&currency=eur&payment_method=pm_card_visa&confirm=true&metadata[order]=1' -o "
      "/dev/null";
  client("shop", pay);
  expect({"prove", "compose.yaml", "--only", "faults"}, 1, {"nobody pays twice"});
  folder_.write("shop.sh", pay + " -H 'Idempotency-Key: 1'");
  expect({"prove", "compose.yaml", "--only", "faults"}, 0);
}

}  // namespace
}  // namespace compose_command_test
#endif
