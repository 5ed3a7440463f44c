// Programs that know nothing of the simulation run in it.
#include <gtest/gtest.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>
#include <csignal>
#include <ctime>
#include <map>

#include "simnet/guests/program.h"
#include "simnet/world.h"
#include "traces/runs/processes/apart.h"

namespace guests {
namespace {

using namespace std::chrono_literals;

// A world whose hosts run guests, and what those have printed.
class Guests : public ::testing::TestWithParam<std::string> {
 protected:
  std::string file_of(const std::string& program) {
    return DRAWPROOF_BINARY_DIR "/" + program + GetParam() + ".guest";
  }
  simnet::Host& add(const std::string& host, const std::string& program,
                    std::vector<std::string> arguments, std::string input = {}) {
    simnet::Host& added = world.add_host({host, "here"});
    added.set_program(
        run({file_of(program), std::move(arguments), std::move(input), true,
             [this](simnet::Host& from, std::string_view text) { output[from.name()] += text; },
             [this](simnet::Host& from, int code) { ended[from.name()] = code; }}));
    added.boot();
    return added;
  }
  void run_for(simnet::Duration time) { world.run_until(world.now() + time); }

  simnet::World world{1};
  std::map<std::string, std::string> output;
  std::map<std::string, int> ended;
};
INSTANTIATE_TEST_SUITE_P(Kinds, Guests, testing::Values("", "-module"));

TEST_P(Guests, TalkToEachOther) {
  add("server", "echo_server", {"7"});
  add("client", "echo_client", {"server", "7"}, "one\ntwo\nthree\n");
  run_for(10s);
  EXPECT_EQ(output["client"], "one\ntwo\nthree\n");
  EXPECT_EQ(output["server"], "connection 1\n");
  EXPECT_EQ(ended, (std::map<std::string, int>{{"client", 0}}));
}

TEST_P(Guests, BeginAnewAfterACrash) {
  simnet::Host& server = add("server", "echo_server", {"7"});
  add("client", "echo_client", {"server", "7"}, "one\ntwo\nthree\n");
  world.at(simnet::Time(1500ms),
           [&] { server.stop_until(simnet::StopKind::process, world.now() + 1s); });
  run_for(10s);
  EXPECT_TRUE(output["client"].starts_with("one\ntwo\nfailed: ")) << output["client"];
  add("other", "echo_client", {"server", "7"}, "again\n");
  run_for(10s);
  EXPECT_EQ(output["other"], "again\n");
  EXPECT_EQ(output["server"], "connection 1\nconnection 1\n");
}

TEST_P(Guests, HaveThreadsLocksAndTimeouts) {
  add("host", "pool", {});
  run_for(2h);
  EXPECT_EQ(output["host"], "sum 5050\n0 after 60 minutes\npromised 42\njoined 1\n");
  EXPECT_TRUE(ended.contains("host"));
}

TEST_P(Guests, ThatDieAreReportedAndStartAgain) {
  const std::map<std::string, std::string> of_modules{
      {"null", "killed by a signal: Segmentation fault, in main"},
      {"throw", "an exception that nobody caught: nobody catches this"},
      {"abort",
       "abort() was called, for instance because of an exception that nobody caught, in main"},
      {"fork", "it calls fork(), which is not simulated, in main"},
      {"system", "it calls system(), which is not simulated, in main"},
      {"exec", "it calls execv(), which is not simulated, in main"},
      {"assert", "an assertion failed: what == \"never\", in main"},
      {"select", "it calls select(), which is not simulated, in main"},
      {"spin",
       "it spins: 3000000 calls of the system while no time passed, the last one clock_gettime, in "
       "main"}};
  const std::map<std::string, std::string> of_programs{
      {"null", of_modules.at("null")},
      {"throw", of_modules.at("throw") + ", in main"},
      {"abort", "abort() was called, in main"},
      {"assert", of_modules.at("assert")}};
  for (const auto& [what, reason] : GetParam().empty() ? of_programs : of_modules) {
    world.aborts().clear();
    simnet::Host& host = add("host-" + what, "offender", {what});
    run_for(500ms);
    ASSERT_EQ(world.aborts().size(), 1u) << what;
    EXPECT_EQ(world.aborts().front().what, reason);
    EXPECT_FALSE(host.up());
    run_for(600ms);
    EXPECT_EQ(host.incarnation(), world.aborts().front().is_unsupported ? 1u : 2u);
    EXPECT_EQ(world.aborts().front().is_unsupported,
              !GetParam().empty() && reason.starts_with("it calls"));
    host.stop_until(simnet::StopKind::process, simnet::Time(24h));
  }
}

TEST_P(Guests, ThatComputeForEverDieWithTheirStack) {
  simnet::Host& host = world.add_host({"host", "here"});
  host.set_program(run({.file = file_of("offender"), .arguments = {"compute"}, .patience_s = 1}));
  host.boot();
  run_for(1s);
  ASSERT_FALSE(world.aborts().empty());
  const std::string& what = world.aborts().front().what;
  EXPECT_TRUE(what.ends_with("count_for_ever < main")) << what;
  EXPECT_TRUE(what.starts_with("it computes for ever")) << what;
}

TEST(GuestModules, LoseNoPatienceWhileTheProcessIsStopped) {
  const auto work = [] {
    const pid_t stopped = ::getpid();
    if (::fork() == 0) {
      ::usleep(200'000);
      ::kill(stopped, SIGSTOP);
      ::usleep(1'200'000);
      ::kill(stopped, SIGCONT);
      ::_exit(0);
    }
    simnet::World world{1};
    simnet::Host& host = world.add_host({"host", "here"});
    host.set_program(run({.file = DRAWPROOF_BINARY_DIR "/offender-module.guest",
                          .arguments = {"compute"},
                          .patience_s = 1}));
    host.boot();
    world.run_until(world.now() + 500ms);
    ::wait(nullptr);
    return std::to_string(world.aborts().size()) + (std::clock() < CLOCKS_PER_SEC ? " early" : "");
  };
  EXPECT_EQ(traces::Apart(work, 60).wait(), "1");
}

TEST_P(Guests, ThatCallExitHaveACode) {
  add("host", "offender", {"exit"});
  run_for(1s);
  EXPECT_EQ(ended["host"], 7);
}

TEST_P(Guests, PeekAtDatagramsOrAreToldThatTheyCannot) {
  add("host", "offender", {"peek"});
  run_for(1s);
  EXPECT_EQ(ended["host"], GetParam().empty() ? EAGAIN : EOPNOTSUPP);
}

TEST_P(Guests, DrawRandomNumbersFromTheSeed) {
  add("host", "offender", {"random"});
  add("other", "offender", {"random"});
  run_for(1s);
  EXPECT_NE(output["host"], output["other"]);
  const std::string first = output["host"];
  simnet::World again(1);
  output.clear();
  simnet::Host& host = again.add_host({"host", "here"});
  host.set_program(
      run({file_of("offender"),
           {"random"},
           {},
           true,
           [this](simnet::Host& from, std::string_view text) { output[from.name()] += text; }}));
  host.boot();
  again.run_until(simnet::Time(1s));
  EXPECT_EQ(output["host"], first);
}

TEST_P(Guests, GetTheSignalOfAnOperator) {
  simnet::Host& server = add("server", "echo_server", {"7"});
  run_for(1s);
  server.terminate(world.now() + 5s);
  run_for(1s);
  EXPECT_EQ(output["server"], "ends\n");
  EXPECT_EQ(ended["server"], 0);
}

}  // namespace
}  // namespace guests
