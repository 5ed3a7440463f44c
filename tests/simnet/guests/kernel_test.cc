// Guests meet what Linux does, or are told what is missing.
#include <gtest/gtest.h>

#include <fstream>
#include <set>
#include <sstream>

#include "properties/engine/processes/apart.h"
#include "properties/engine/runs/exit_code.h"
#include "simnet/guests/kernel/calls/calls.h"
#include "tests/simnet/guests/hosts.h"
#include "tests/support/directories.h"
#include "traces/trial/guest.h"
#include "traces/trial/holds.h"
#include "traces/trial/play.h"

namespace kernel_test {
namespace {

using namespace std::chrono_literals;
using guests_test::Hosts;
using guests_test::situation;
using simnet::StopKind;
using Texts = std::set<std::string>;

TEST(Kernel, TellsTheSameFactsAsLinux) {
  const std::string facts = support::build_directory() + "/facts.guest";
  std::istringstream groups(*traces::output_of({facts}));
  int count = 0;
  for (std::string group; groups >> group; ++count) {
    const std::string real = *traces::output_of({facts, group});
    EXPECT_EQ(real.find("FAILED"), real.npos) << real;
    EXPECT_TRUE(real.ends_with("removing the working folder: 0\n")) << real;
    for (std::uint64_t seed = 1; seed <= 10 && !HasFailure(); ++seed) {
      EXPECT_EQ(Hosts({{facts, {group}}}, seed).printed, real) << group << ", seed " << seed;
    }
  }
  EXPECT_GE(count, 14);
}

// The simulator interrupts spinning and computing threads at moments that the real machine decides.
TEST(Kernel, InterruptsThreadsWithoutChangingTheRun) {
  const guests::Program spins{support::build_directory() + "/facts.guest", {"system"}};
  const guests::Program computes =
      guests_test::shell("sleep 1 & awk 'BEGIN {for (i = 0; i < 1e7; ++i) s += i; print s}'");
  for (const guests::Program& program : {spins, computes}) {
    Hosts first({program});
    Hosts second({program});
    EXPECT_TRUE(first.world.aborts().empty());
    EXPECT_NE(first.printed, "");
    EXPECT_EQ(first.printed, second.printed);
    EXPECT_EQ(first.world.digest().value(), second.world.digest().value());
  }
}

TEST(Kernel, TellsWhichDescriptorsAGuestLeavesOpen) {
  std::vector<int> left;
  guests::Program shell{"/bin/sh", {"-c", "exec 7</dev/null 8</dev/null; exec 8<&-"}};
  shell.on_left_open = [&](simnet::Host&, int descriptor) { left.push_back(descriptor); };
  const Hosts hosts({shell});
  EXPECT_EQ(left, std::vector{7}) << hosts.printed;
}

TEST(Kernel, HasTheCallsThatItsPageLists) {
  using guests::kernel::Calls;
  std::string page;
  std::ifstream file(support::source_directory() + "/docs/reference/guests.md");
  for (std::string word; file >> word;) {
    page += " " + word;
  }
  for (const auto kind : {Calls::Kind::simulated, Calls::Kind::harmless, Calls::Kind::absent}) {
    std::string list;
    for (const std::string& name : Calls::all().names(kind)) {
      list += " " + name;
    }
    EXPECT_NE(page.find("```" + list + " ```"), page.npos) << "expected:" << list;
  }
}

TEST(Kernel, EndsTheConnectionsOfAKilledProcessInOrderUnlessSomethingIsUnread) {
  EXPECT_EQ(Hosts({situation("listen"), situation("read")}).after(StopKind::process), "end\n");
  EXPECT_EQ(Hosts({situation("listen"), situation("ask")}).after(StopKind::process),
            "ECONNRESET\n");
}

TEST(Kernel, OnlyKeepAliveTellsAReaderOfAPowerLoss) {
  EXPECT_EQ(Hosts({situation("listen"), situation("read")}).after(StopKind::power), "");
  const std::vector pair{situation("listen"), situation("keep-alive")};
  EXPECT_EQ(Hosts(pair).after(StopKind::power), "ECONNRESET\n");
  EXPECT_EQ(Hosts(pair).after(StopKind::power, 1h), "ETIMEDOUT\n");
}

TEST(Kernel, KeepsAPortForAMinuteAfterACrash) {
  const std::vector pair{situation("listen-alone"), situation("read")};
  EXPECT_EQ(Hosts(pair).after(StopKind::process), "end\nEADDRINUSE\n");
  EXPECT_EQ(Hosts(pair).after(StopKind::process, 61s), "end\n");
  EXPECT_EQ(Hosts(pair).after(StopKind::power), "");
}

TEST(Kernel, KillsWhoGoesOnWritingToADeadPeer) {
  Hosts hosts({situation("listen"), situation("write")});
  hosts.after(StopKind::process);
  ASSERT_EQ(hosts.world.aborts().size(), 1u);
  EXPECT_TRUE(hosts.world.aborts()[0].what.starts_with("killed by a signal: Broken pipe"));
}

TEST(Kernel, KeepsAFileInAPowerLossOnlyIfItAndItsFolderWereSynced) {
  const auto fates = [](const char* what, bool sync_keeps_name = false) {
    guests::Program program = situation(what);
    program.sync_keeps_name = sync_keeps_name;
    Texts seen;
    for (std::uint64_t seed = 1; seed <= 30; ++seed) {
      seen.insert(Hosts({program}, seed).after(StopKind::power));
    }
    return seen;
  };
  EXPECT_EQ(fates("sync-file"), (Texts{"kept\n", "no file\n"}));
  EXPECT_EQ(fates("sync-folder"), (Texts{"kept\n", "no content\n"}));
  EXPECT_EQ(fates("sync-both"), Texts{"kept\n"});
  EXPECT_EQ(fates("sync-file", true), Texts{"kept\n"});
}

TEST(Kernel, MakesATruncationDurableWithSync) {
  const guests::Program program =
      guests_test::shell("cat /log 2>&-; echo old >/log; sync; : >/log; sync");
  for (std::uint64_t seed = 1; seed <= 10; ++seed) {
    EXPECT_EQ(Hosts({program}, seed).after(StopKind::power), "");
  }
}

TEST(Kernel, LetsATrialReplaceWhatItMakesUp) {
  guests::Program program = guests_test::shell("cat /proc/meminfo /proc/own /proc/self/comm");
  program.files = {{"/proc/meminfo", "little\n"}, {"/proc/own", "new\n"}};
  EXPECT_EQ(Hosts({program}).after(StopKind::process), "little\nnew\ncat\n");
}

TEST(Kernel, KeepsInACrashWhatWasStoredInAMapping) {
  EXPECT_EQ(Hosts({situation("mapping")}).after(StopKind::process), "2\n");
}

TEST(Kernel, GivesEachStartANewCLibrary) {
  guests::Program program = situation("idle");
  program.arguments.emplace_back("-p7");
  EXPECT_EQ(Hosts({program}).after(StopKind::process), "port 7\n");
}

TEST(Kernel, RunsTheProgramsOfTheMachineWithTheirFilesAndNames) {
  EXPECT_EQ(
      Hosts({{.file = "/bin/cat", .arguments = {"/a/b/c"}, .files = {{"/a/b/c", "text"}}}}).printed,
      "text");
  EXPECT_EQ(
      Hosts({{.file = "/usr/bin/printenv", .arguments = {"A"}, .environment = {{"A=b"}}}}).printed,
      "b\n");
  EXPECT_TRUE(Hosts({{"/usr/bin/getent", {"hosts", "host-0"}}}).printed.starts_with("10.0.0.1 "));
}

TEST(Kernel, SaysWhyAFileCannotRun) {
  EXPECT_EXIT(Hosts({guests::Program{"/etc/passwd"}}), testing::ExitedWithCode(2),
              "/etc/passwd is no program");
}

TEST(Kernel, RunsAProgramThatIsLinkedAtFixedAddresses) {
  EXPECT_EQ(Hosts({guests::Program{support::build_directory() + "/fixed_addresses", {"mapping"}}})
                .printed,
            "1\n");
}

TEST(Kernel, ChangesThreadsAtLocksAndAlwaysAlike) {
  Texts seen;
  for (std::uint64_t seed = 1; seed <= 60; ++seed) {
    const std::string printed = Hosts({situation("race")}, seed).printed;
    EXPECT_EQ(Hosts({situation("race")}, seed).printed, printed);
    seen.insert(printed);
  }
  EXPECT_EQ(seen, (Texts{"right\n", "lost an update\n"}));
}

trial::Trial alone(const guests::Program& program) {
  return {.name = "alone", .begin = [program](trial::Run& run) {
            run.add({.name = "box", .program = trial::guest(run, program), .client = true});
            return std::make_unique<trial::Scene>();
          }};
}

// What the machine tells in a run without faults, and the verdict.
std::vector<std::string> story_of(const guests::Program& program) {
  trial::Trial calm = alone(program);
  calm.kinds.emplace();
  std::vector<std::string> lines;
  const auto played = play(calm, {.tells = true, .on_told = [&](auto&, const trial::Told& told) {
                                    lines.push_back(told.what);
                                  }});
  for (const traces::Abort& abort : played.trace.verdict.aborts) {
    lines.push_back(abort.what);
  }
  return lines;
}

TEST(GuestsInTrials, APoolOfThreadsOutlivesAllFaultsAlsoWithoutAServer) {
  EXPECT_TRUE(trial::holds(alone(situation("workers")), 1, 50));
}

TEST(GuestsInTrials, AnExitCodeIsToldAndAFailureStartsAgain) {
  EXPECT_EQ(story_of({"/bin/true"}), std::vector<std::string>{"ends with code 0"});
  EXPECT_EQ(story_of({"/bin/false"}).at(5), "ends with code 1");
  EXPECT_EQ(story_of({.file = "/bin/false", .restart = guests::Restart::never}).size(), 1u);
}

TEST(GuestsInTrials, ACallThatIsNotSimulatedEndsTheRunOnceAndBlamesNobody) {
  const guests::Program program{support::build_directory() + "/offender.guest", {"queue"}};
  const std::string why =
      "it calls msgget(key = 0, flags = 0600) for System V message queues, which is not simulated, "
      "in main";
  EXPECT_EQ(story_of(program), (std::vector<std::string>{"prints \"begins\"", why}));
  trial::Trial strict = alone(program);
  strict.begin = [begin = strict.begin](trial::Run& run) {
    run.world().at(simnet::Time(500ms), [&run] { run.violated("it serves", "it is down"); });
    return begin(run);
  };
  const trial::Swept swept = trial::sweep(strict, {.first = 1, .last = 3});
  ASSERT_EQ(swept.findings.size(), 1U);
  EXPECT_EQ(swept.findings[0].message, "box cannot go on: " + why);
  EXPECT_EQ(terminal::exit_code(swept.findings[0].cause.kind), 8);
}

TEST(GuestsInTrials, WhoHangsSaysWhere) {
  const std::string line = story_of(situation("deadlock")).at(0);
  EXPECT_TRUE(line.starts_with("hangs, because its threads wait for each other: ")) << line;
  EXPECT_NE(line.find("1 in futex() < take_both < deadlock < main"), line.npos) << line;
  const std::vector<std::string> spins = story_of(situation("spin"));
  ASSERT_EQ(spins.size(), 1u) << "the run ends there";
  EXPECT_TRUE(spins[0].ends_with("the last one clock_gettime, in spin < main")) << spins[0];
}

}  // namespace
}  // namespace kernel_test
