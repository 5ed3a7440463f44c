// Programs that know nothing of the simulation run in it.
#include <gtest/gtest.h>

#include <cerrno>
#include <map>

#include "simnet/guests/program.h"
#include "simnet/world.h"
#include "tests/support/directories.h"

namespace guests {
namespace {

using namespace std::chrono_literals;

// A world whose hosts run guests, and what those have printed.
class Guests : public ::testing::Test {
 protected:
  std::string file_of(const std::string& program) {
    return support::build_directory() + "/" + program + ".guest";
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

TEST_F(Guests, TalkToEachOther) {
  add("server", "echo_server", {"7"});
  add("client", "echo_client", {"server", "7"}, "one\ntwo\nthree\n");
  run_for(10s);
  EXPECT_EQ(output["client"], "one\ntwo\nthree\n");
  EXPECT_EQ(output["server"], "connection 1\n");
  EXPECT_EQ(ended, (std::map<std::string, int>{{"client", 0}}));
}

TEST_F(Guests, BeginAnewAfterACrash) {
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

TEST_F(Guests, HaveThreadsLocksAndTimeouts) {
  add("host", "pool", {});
  run_for(2h);
  EXPECT_EQ(output["host"], "sum 5050\n0 after 60 minutes\npromised 42\njoined 1\n");
  EXPECT_TRUE(ended.contains("host"));
}

TEST_F(Guests, ThatDieAreReportedAndStartAgain) {
  const std::map<std::string, std::string> reasons{
      {"null", "killed by a signal: Segmentation fault, in main"},
      {"throw", "an exception that nobody caught: nobody catches this, in main"},
      {"abort", "abort() was called, in main"},
      {"assert", "an assertion failed: what == \"never\", in main"}};
  for (const auto& [what, reason] : reasons) {
    world.aborts().clear();
    simnet::Host& host = add("host-" + what, "offender", {what});
    run_for(500ms);
    ASSERT_EQ(world.aborts().size(), 1u) << what;
    EXPECT_EQ(world.aborts().front().what, reason);
    EXPECT_FALSE(host.up());
    run_for(600ms);
    EXPECT_EQ(host.incarnation(), 2u);
    EXPECT_FALSE(world.aborts().front().is_unsupported);
    host.stop_until(simnet::StopKind::process, simnet::Time(24h));
  }
}

TEST_F(Guests, ThatComputeForEverDieWithTheirStack) {
  simnet::Host& host = world.add_host({"host", "here"});
  host.set_program(run({.file = file_of("offender"), .arguments = {"compute"}, .patience_s = 1}));
  host.boot();
  run_for(1s);
  ASSERT_FALSE(world.aborts().empty());
  const std::string& what = world.aborts().front().what;
  EXPECT_TRUE(what.ends_with("count_for_ever < main")) << what;
  EXPECT_TRUE(what.starts_with("it computes for ever")) << what;
}

TEST_F(Guests, ThatCallExitHaveACode) {
  add("host", "offender", {"exit"});
  run_for(1s);
  EXPECT_EQ(ended["host"], 7);
}

TEST_F(Guests, PeekAtDatagrams) {
  add("host", "offender", {"peek"});
  run_for(1s);
  EXPECT_EQ(ended["host"], EAGAIN);
}

TEST_F(Guests, DrawRandomNumbersFromTheSeed) {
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

TEST_F(Guests, GetTheSignalOfAnOperator) {
  simnet::Host& server = add("server", "echo_server", {"7"});
  run_for(1s);
  server.terminate(world.now() + 5s);
  run_for(1s);
  EXPECT_EQ(output["server"], "ends\n");
  EXPECT_EQ(ended["server"], 0);
}

}  // namespace
}  // namespace guests
