// Runs that go on from a snapshot: of a start-up that seeds share, or of any later moment.
#include <sys/prctl.h>
#include <sys/wait.h>

#include <csignal>
#include <set>

#include "properties/engine/processes/replays.h"
#include "properties/engine/trace/writer.h"
#include "system/text/text.h"
#include "tests/support/directories.h"
#include "tests/traces/compose/compose_command.h"
#include "traces/compose/compose.h"
#include "traces/trial/play.h"

namespace compose_command_test {
namespace {

using std::chrono::milliseconds;

class Snapshots : public ComposeCommand {
 protected:
  // The client starts after a second, and `setup` prints a random number before that.
  void add_late_client(const std::string& script) {
    add("setup", "echo setup $(od -An -N8 -tx8 /dev/urandom); sleep 1");
    add("client", script,
        "x-drawproof: {role: client}, "
        "depends_on: {setup: {condition: service_completed_successfully}}");
  }
  void add_sharer() {
    top_ = "x-drawproof: {faults: [pause], duration: 3s}\n";
    services_ = "  sharer: {command: ['" + support::build_directory() + "/sharer']}\n";
    add_late_client("sleep 4");
  }

  std::string digests(const std::string& seeds, const std::string& jobs) {
    const std::string out =
        expect({"test", "compose.yaml", "--seeds", seeds, "--jobs", jobs, "--digests"}, 0).out;
    return out.substr(0, out.find("Seeds"));
  }
  // What follows `word` in the line that a service prints.
  std::string printed(const std::string& word, int seed) {
    const Ended ended = expect({"test", "compose.yaml", "--seed", std::to_string(seed)}, 0);
    const std::size_t at = ended.out.find("prints \"" + word);
    EXPECT_NE(at, std::string::npos) << ended.out;
    return ended.out.substr(at, ended.out.find('\n', at) - at);
  }
  faults::Json trace_of(const std::string& seed) {
    expect({"test", "compose.yaml", "--seed", seed, "--save-trace", "trace.json", "--force"}, 0);
    return input::parse_json(read("trace.json"), "trace.json");
  }
};

TEST_F(Snapshots, NoRunSeesWhatAnotherWritesToSharedMemoryOrMappedFiles) {
  add_sharer();
  expect({"test", "compose.yaml", "--seeds", "1..8", "--jobs", "3", "--repeat-check"}, 0);
  EXPECT_NE(printed("all memory is right", 1), printed("all memory is right", 2));
}

TEST_F(Snapshots, ChangeNoDigest) {
  add_late_client("od -An -N8 -tx8 /dev/urandom; sleep 2");
  add("server", "while :; do date >>/log; sync; sleep 1; done", "restart: always");
  top_ = "x-drawproof: {seeds_per_boot: 2}\n";
  const std::string with_snapshots = digests("1..9", "2");
  EXPECT_EQ(cli_test::lines_in(with_snapshots), 9U);
  const Variable none("DRAWPROOF_SNAPSHOT_MB", "0");
  EXPECT_EQ(digests("1..9", "2"), with_snapshots);
}

TEST_F(Snapshots, ABlockOfSeedsSharesItsStartUpAndNothingAfterIt) {
  top_ = "x-drawproof: {faults: [], seeds_per_boot: 2}\n";
  add_late_client("echo client $(od -An -N8 -tx8 /dev/urandom)");
  EXPECT_EQ(printed("setup", 1), printed("setup", 2));
  EXPECT_NE(printed("setup", 2), printed("setup", 3));
  EXPECT_NE(printed("client", 1), printed("client", 2));
  const faults::Json trace = trace_of("4");
  EXPECT_EQ(trace.at("seed"), 4);
  EXPECT_EQ(trace.at("scenario").at("boot").at("seed"), 2);
  EXPECT_GE(trace.at("scenario").at("boot").at("until_ms"), 1000);
  expect({"replay", "trace.json", "--verify"}, 0);
}

// The server takes 100 ms to load, and its client does not wait for it.
TEST_F(Snapshots, AServerLoadsInTheStartUpButListensNoEarlierForItsClients) {
  top_ = "x-drawproof: {faults: []}\n";
  add("server", R"sh(exec /usr/bin/python3 -uS -c 'import os, socket, time
print("loads", os.urandom(8).hex()); time.sleep(0.1)
listener = socket.create_server(("", 80)); print("listens", os.urandom(8).hex()); time.sleep(99)')sh");
  add("client", R"sh(exec /usr/bin/python3 -S -c 'import socket, time
began = time.monotonic()
while socket.socket().connect_ex(("server", 80)): time.sleep(0.01)
assert 0.05 < time.monotonic() - began < 0.15')sh",
      "x-drawproof: {role: client}, depends_on: [server]");
  EXPECT_EQ(printed("loads", 1), printed("loads", 2));
  EXPECT_NE(printed("listens", 1), printed("listens", 2));
  expect({"test", "compose.yaml", "--seeds", "1..3", "--repeat-check"}, 0);
}

TEST_F(Snapshots, AServerThatLoadsForLongGainsNoTimeAndNoDurability) {
  top_ = "x-drawproof: {duration: 5s}\n";
  add("server", R"sh([ ! -e /begun ] || { echo "finds $(wc -c </data) bytes"; sleep 99; }
: >/begun; : >/data; sync; sleep 0.1; echo unsynced >/data
exec /usr/bin/python3 -uS -c 'import socket, time
time.sleep(0.3); listener = socket.create_server(("", 80)); time.sleep(99)')sh");
  add("client", R"sh(exec /usr/bin/python3 -S -c 'import socket, time
began = time.monotonic()
while socket.socket().connect_ex(("server", 80)): time.sleep(0.01)
assert time.monotonic() - began > 0.35')sh",
      "x-drawproof: {role: client}, depends_on: [server]");
  folder_.write("plan.json", R"({"version": 1, "faults": [{"kind": "power_loss", "at_ms": 2000,
      "for_ms": 100, "hosts": ["server"], "unsynced": "lost"}]})");
  expect({"test", "compose.yaml", "--seed", "1", "--plan", "plan.json"}, 0, {"finds 0 bytes"});
}

TEST_F(Snapshots, FaultsStrikeInTheStartUpOnlyIfSomebodyAsks) {
  add_late_client("sleep 1");
  add("server", "sleep 999", "restart: always");
  folder_.write("plan.json", R"({"version": 1, "faults": [
      {"kind": "crash", "at_ms": 200, "for_ms": 100, "hosts": ["server"]}]})");
  expect({"test", "compose.yaml", "--seed", "1", "--plan", "plan.json"}, 0, {"0.2 s  FAULT"});

  top_ = "x-drawproof: {faults: []}\n";
  ASSERT_TRUE(trace_of("1").at("scenario").contains("boot"));
  expect({"debug", "trace.json", "-c", "add crash:server@0.2+0.1", "-c", "go 0.25", "-c", "list"},
         0, {"holds", "0.200000 s", "FAULT"});

  top_ = "x-drawproof: {faults: [crash], faults_in_start_up: true, duration: 3s}\n";
  EXPECT_FALSE(trace_of("1").at("scenario").contains("boot"));
  int early_faults = 0;
  for (const char* const seed : {"1", "2", "3", "4", "5", "6"}) {
    const Ended ended = expect({"test", "compose.yaml", "--seed", seed, "--print-plan"}, 0);
    const faults::Json plan = input::parse_json(ended.out, "plan");
    for (const faults::Json& fault : plan.at("faults")) {
      early_faults += fault.at("at_ms") < 1000 ? 1 : 0;
    }
  }
  EXPECT_GT(early_faults, 0);
}

// Of its blocks, each start-up lasts from 1 to 16 seconds.
TEST_F(Snapshots, FaultsWaitForASlowerStartUp) {
  top_ = "x-drawproof: {faults: [crash], seeds_per_boot: 1, duration: 5s}\n";
  add("setup", "sleep $((1 + $(od -An -N1 -tu1 /dev/urandom) % 16))");
  add("client", "sleep 4",
      "x-drawproof: {role: client}, "
      "depends_on: {setup: {condition: service_completed_successfully}}");
  std::set<std::int64_t> ends_ms;
  for (const char* const seed : {"1", "2", "3", "4", "5", "6", "7", "8"}) {
    const Ended ended = expect(
        {"test", "compose.yaml", "--seed", seed, "--save-trace", "trace.json", "--force"}, 0);
    EXPECT_LT(ended.out.find("setup      ends with code 0"), ended.out.find("FAULT")) << ended.out;
    const faults::Json trace = input::parse_json(read("trace.json"), "trace.json");
    ends_ms.insert(trace.at("scenario").at("boot").at("until_ms").get<std::int64_t>());
  }
  EXPECT_GT(ends_ms.size(), 1U);
}

// A crash would start the set-up again, with another chance.
TEST_F(Snapshots, NoFaultHidesAStartUpThatHangsForSomeBootSeeds) {
  top_ = "x-drawproof: {faults: [crash], seeds_per_boot: 1, grace: 20s}\n";
  add("setup", "[ $(od -An -N1 -tu1 /dev/urandom) -gt 40 ] || sleep 999; sleep 1");
  add("client", "sleep 9",
      "x-drawproof: {role: client}, "
      "depends_on: {setup: {condition: service_completed_successfully}}");
  expect({"test", "compose.yaml", "--seeds", "1..20"}, 1,
         {"client still waits for setup", "It fails without faults"});
}

TEST_F(Snapshots, OneThatIsLargerThanTheBudgetIsNotKept) {
  add_sharer();
  {
    const Variable little("DRAWPROOF_SNAPSHOT_MB", "1");
    expect({"test", "compose.yaml", "--seeds", "1..2"}, 0, {"1 MB are allowed", "PASS"});
  }
  const Variable wrong("DRAWPROOF_SNAPSHOT_MB", "2G");
  expect({"test", "compose.yaml"}, 2, {"DRAWPROOF_SNAPSHOT_MB: expected a number of megabytes"});
}

TEST_F(Snapshots, ARunGoesOnFromAnyMomentWithItsDigest) {
  add_sharer();
  top_ = "x-drawproof: {faults: []}\n";
  const faults::Json saved = trace_of("1");
  const auto nothing = [](const std::string&) { return std::optional<std::string>(); };
  const auto system = compose::system_for_trace({.file = folder_.file("compose.yaml"),
                                                 .called_as = "drawproof",
                                                 .environment = nothing,
                                                 .scenario = saved.at("scenario")});
  const traces::Trace trace = system->read(folder_.file("trace.json"));
  system->prepare(&trace);
  for (const std::uint64_t memory_bytes : {UINT64_MAX, std::uint64_t{1}}) {
    traces::Replays replays(
        {.run = [&](const traces::RunHow& how) { return runs::run_of(*system, trace, how); },
         .forks = true,
         .answer = [](const traces::LiveRun&, const faults::Json&) { return std::string(); },
         .memory_bytes = memory_bytes});
    for (const int at_ms : {1500, 2500, 3500, 2200, 500, 2500}) {
      ASSERT_TRUE(replays.go({.before = simnet::Time(milliseconds(at_ms))}, true)) << at_ms;
      EXPECT_GE(replays.position().next, simnet::Time(milliseconds(at_ms)));
      EXPECT_LT(replays.position().now, simnet::Time(milliseconds(at_ms + 1000)));
      const std::string text = replays.finish({}).value_or("");
      EXPECT_EQ(system->parse(text).verdict, trace.verdict) << at_ms;
    }
  }
}

// As their subreaper, this process inherits all that the command leaves behind.
TEST_F(Snapshots, NothingOutlivesACommandThatIsKilled) {
  add_sharer();
  digests("1..1", "1");
  ASSERT_EQ(prctl(PR_SET_CHILD_SUBREAPER, 1), 0);
  const Ended killed = cli_test::run_program(
      cli_test::drawproof(), {"test", "compose.yaml", "--seeds", "1..100000", "--jobs", "2"},
      SIGKILL, milliseconds(1500), {folder_.path(), ""});
  EXPECT_EQ(killed.signal, SIGKILL);
  int orphans = 0;
  while (wait(nullptr) > 0) {  // a survivor makes the test time out
    ++orphans;
  }
  prctl(PR_SET_CHILD_SUBREAPER, 0);
  EXPECT_GT(orphans, 0);
}

TEST_F(Snapshots, ProveCountsOnlyTheDiskCallsAfterTheStartUp) {
  top_ = "x-drawproof: {faults: [power_cut]}\n";
  add("server", "echo a >/a; sync; sleep 1.5; echo b >/b; sleep 999", "restart: always");
  add_late_client("sleep 2");
  const auto proof = [&] {
    return expect({"prove", "compose.yaml", "--only", "faults", "--json"}, 0).out;
  };
  const auto runs_in = [](const std::string& json) {
    const faults::Json flat = input::parse_json(json, "output").flatten();
    std::int64_t runs = 0;
    for (const auto& [path, value] : flat.items()) {
      runs += path.ends_with("/runs") ? value.get<std::int64_t>() : 0;
    }
    return runs;
  };
  const std::int64_t with_snapshots = runs_in(proof());
  EXPECT_GT(with_snapshots, 2);
  const Variable none("DRAWPROOF_SNAPSHOT_MB", "0");
  EXPECT_EQ(runs_in(proof()), with_snapshots);
}

// Some of the points that this search chooses lie within the start-up.
TEST_F(Snapshots, BranchesOfACampaignLeaveTracesThatReplay) {
  top_ = "x-drawproof: {faults: [pause], duration: 2s}\n";
  add_late_client("sleep 1; [ $(od -An -N1 -tu1 /dev/urandom) -gt 12 ]");
  expect({"fuzz", "compose.yaml", "--runs", "40", "--search", "branches", "--seed-base", "1",
          "--shrink", "0"},
         1);
  const faults::Json campaign =
      input::parse_json(expect({"campaign", "show", "campaign.db", "--json"}, 0).out, "output");
  EXPECT_GT(campaign.at("search").at("branches"), 0);
  expect({"replay", campaign.at("findings").at(0).at("trace"), "--verify"}, 1);
}

TEST_F(Snapshots, SigtermEndsAnExplanationAtOnce) {
  client("client", "i=0; while [ $i -lt 300000 ]; do i=$((i + 1)); done; exit 1");
  expect({"test", "compose.yaml", "--seed", "1", "--save-trace", "trace.json"}, 1);
  const Ended ended = cli_test::run_program(cli_test::drawproof(),
                                            {"explain", "trace.json", "--budget", "1000runs"},
                                            SIGTERM, milliseconds(1000), {folder_.path(), ""});
  EXPECT_EQ(ended.code, 130) << ended.err;
  EXPECT_EQ(ended.out, "");
}

TEST_F(Snapshots, WithoutABudgetAnExplanationMakesNoExperiments) {
  add_fragile_server();
  expect({"test", "compose.yaml", "--explain", "0"}, 1, {"Cause          not known"});
}

}  // namespace
}  // namespace compose_command_test
