// Guests with several processes, and the faults that strike one of them.
#include <gtest/gtest.h>

#include <set>

#include "tests/simnet/guests/hosts.h"
#include "tests/support/directories.h"

namespace guests_test {
namespace {

using simnet::ProcessFault;

TEST(Processes, AScriptOnTheDiskRunsWithItsPathAsItsName) {
  const std::string script = "#!/bin/sh\necho $0 is ready | tr a-z A-Z\n";
  EXPECT_EQ(Hosts({{.file = "/app/run", .files = {{"/app/run", script}}}}).printed,
            "/APP/RUN IS READY\n");
  EXPECT_EQ(Hosts({shell("echo $0")}).printed, "/bin/sh\n");
}

TEST(Processes, AScriptThatWasSavedWithCrLfIsToldSo) {
  EXPECT_EXIT(Hosts({{.file = "/run.sh", .files = {{"/run.sh", "#!/bin/sh\r\n"}}}}),
              testing::ExitedWithCode(2), "run.sh cannot run: its first line ends with CR LF");
}

TEST(Processes, TheSeedDecidesTheirOrder) {
  const guests::Program race = shell("printf a & printf b & printf c & wait");
  std::set<std::string> orders;
  for (std::uint64_t seed = 1; seed <= 60; ++seed) {
    const std::string printed = Hosts({race}, seed).printed;
    EXPECT_EQ(Hosts({race}, seed).printed, printed);
    orders.insert(printed);
  }
  EXPECT_GE(orders.size(), 4U);
}

TEST(Processes, ADaemonOutlivesTheFirstOneUntilAnOperatorEndsIt) {
  Hosts hosts({shell("(trap 'echo ends; exit' TERM; while sleep 1; do :; done) &")});
  EXPECT_EQ(hosts.later(), "");
  hosts.first().terminate(hosts.world.now() + std::chrono::hours(1));
  EXPECT_EQ(hosts.later(), "ends\n");
  EXPECT_FALSE(hosts.first().up());
}

TEST(Processes, ACrashOfTheHostEndsThemAll) {
  Hosts hosts(
      {shell("test -e /again || { touch /again; (sleep 50; echo old) & }; wait; echo new")});
  EXPECT_EQ(hosts.after(simnet::StopKind::process), "new\n");
}

TEST(Processes, TheCrashOfAChildIsReportedAndItsParentGoesOn) {
  Hosts hosts({shell("exec 2>&-; '" + support::build_directory() +
                     "/offender.guest' null; echo $?; yes | head -n 1")});
  EXPECT_EQ(hosts.printed, "139\ny\n");
  ASSERT_EQ(hosts.world.aborts().size(), 1U) << "SIGPIPE is no crash";
  EXPECT_EQ(hosts.world.aborts()[0].what,
            "killed by a signal: Segmentation fault, in main (its process offender.guest)");
  EXPECT_EQ(hosts.first().incarnation(), 1U);
}

TEST(Processes, AFaultKillsOneButNeverTheFirst) {
  guests::Program program = shell("exec 2>&-; sleep 1000; echo $?; read line");
  program.input_ends = false;
  std::vector<std::string> struck;
  program.on_process_fault = [&](auto&, auto, const std::string& who) { struck.push_back(who); };
  Hosts hosts({program});
  for (const char* const printed : {"137\n", ""}) {
    hosts.first().strike_process(ProcessFault::kill, 0);
    EXPECT_EQ(hosts.later(), printed);
  }
  ASSERT_EQ(struck.size(), 1U);
  EXPECT_TRUE(struck[0].starts_with("sleep (")) << struck[0];
  EXPECT_TRUE(hosts.world.aborts().empty());
}

TEST(Processes, AFaultPausesOneWhileTheOthersRun) {
  Hosts hosts({shell("(sleep 40; echo child) & sleep 50; echo parent")});
  hosts.first().strike_process(ProcessFault::pause, 0);
  EXPECT_EQ(hosts.later(), "child\n");
  hosts.first().strike_process(ProcessFault::resume, 0);
  EXPECT_EQ(hosts.later(), "parent\n");
}

TEST(Processes, RootCanGiveUpItsIdsAndOthersCannotTakeThem) {
  guests::Program program{"/usr/bin/perl", {"-e", R"(print "$<\n"; $parent = $$;
      if (fork) { wait; exit }
      $) = "34 34"; $< = $> = 33; $> == 33 or die "refused\n";
      open(F, ">/own"); print join(":", (stat F)[4, 5]), "\n"; kill 0, $parent or die "refused\n")"}};
  EXPECT_EQ(Hosts({program}).printed, "65534\nrefused\n");
  program.user = program.group = 0;
  EXPECT_EQ(Hosts({program}).printed, "0\n33:34\nrefused\n");
}

TEST(Processes, OthersRunWhileOneWaitsForTheDisk) {
  simnet::World world(1);
  simnet::Host& host = world.add_host({"host", "here"});
  host.disk().set_options({.sync_cost = std::chrono::seconds(5)});
  std::string printed;
  guests::Program program = shell("(echo >/file; sync /file; echo synced) & sleep 1; echo awake");
  program.on_output = [&](simnet::Host&, std::string_view text) { printed += text; };
  host.set_program(guests::run(program));
  host.boot();
  world.run_until(simnet::Time(std::chrono::seconds(4)));
  EXPECT_EQ(printed, "awake\n");
  world.run_until(simnet::Time(std::chrono::seconds(6)));
  EXPECT_EQ(printed, "awake\nsynced\n");
}

TEST(Processes, AFaultSparesADaemonThatNobodyWouldStartAgain) {
  Hosts hosts({shell("(sleep 40 & wait; echo lives) &")});
  hosts.first().strike_process(ProcessFault::kill, 0);
  EXPECT_EQ(hosts.later(), "lives\n");
}

TEST(Processes, APausedParentDoesNotHang) {
  guests::Program program = shell("sleep 40; echo goes on");
  program.on_hang = [](simnet::Host&, const std::string& where) { ADD_FAILURE() << where; };
  Hosts hosts({program});
  hosts.first().strike_process(ProcessFault::pause, 0);
  EXPECT_EQ(hosts.later(), "");
}

TEST(Processes, HangOnAPipeOrALockThatOnlyTheyCouldFree) {
  for (const auto& [script, call] : {std::pair{"mkfifo /p; exec 3<>/p; cat <&3; :", "read()"},
                                     {"mkfifo /p; cat /p; :", "openat()"},
                                     {"exec 9>/l; flock 9; flock /l true; :", "flock()"}}) {
    std::string told;
    guests::Program program = shell(script);
    program.on_hang = [&](simnet::Host&, const std::string& where) { told = where; };
    Hosts({program}).later();
    EXPECT_NE(told.find(call), told.npos) << script << ": " << told;
  }
}

TEST(Processes, AChildThatAnotherOneAbortsHasNotCrashed) {
  Hosts hosts({shell("exec 2>&-; sleep 10 & sleep 1; kill -ABRT $!; wait $!; echo $?")});
  EXPECT_EQ(hosts.printed, "134\n");
  EXPECT_TRUE(hosts.world.aborts().empty());
}

TEST(Processes, AGuestThatRemovesItsOwnProgramFailsAlone) {
  Hosts hosts({shell("rm /bin/sh")});
  hosts.after(simnet::StopKind::process);
  ASSERT_FALSE(hosts.world.aborts().empty());
  EXPECT_EQ(hosts.world.aborts()[0].what,
            "it cannot start again: /bin/sh: No such file or directory");
}

TEST(Processes, ArgumentsAndStacksMayBeAsLargeAsOnLinux) {
  EXPECT_EQ(Hosts({shell("/bin/echo $(seq 20000) | wc -w")}).printed, "20000\n");
  const std::string deep = "'" + support::build_directory() + "/offender.guest' deep; echo $?; ";
  EXPECT_EQ(Hosts({shell("exec 2>&-; " + deep + "ulimit -s 65536; " + deep)}).printed, "139\n0\n");
}

TEST(Processes, AForkBombMeetsALimit) {
  const Hosts hosts({shell("exec 2>&1; while :; do sleep 100 & done")});
  EXPECT_TRUE(hosts.printed.ends_with("Cannot fork\n")) << hosts.printed;
}

}  // namespace
}  // namespace guests_test
