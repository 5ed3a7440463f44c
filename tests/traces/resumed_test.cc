// A run that is resumed in a fork, without some faults, is the run of the plan without them.
#include <gtest/gtest.h>

#include "faults/nemesis.h"
#include "properties/lottery/universe/universe.h"
#include "tests/traces/sample.h"
#include "traces/causes/experiments.h"
#include "traces/lottery/lottery_system.h"

namespace traces_test {
namespace {

traces::Trace recipe_of_seed(const runs::System& system, const char* scenario, std::uint64_t seed) {
  return runs::drawn_apart(*system.select({.scenarios = {scenario}}), {.seed = seed});
}

TEST(Resumed, RunsHaveTheDigestsOfRunsFromTheStart) {
  const auto system = cli::lottery_system("drawproof");
  ASSERT_TRUE(system->about.forking != runs::Forking::nothing);
  for (std::uint64_t seed = 1; seed <= 3; ++seed) {
    const traces::Trace trace = recipe_of_seed(*system, "quick", seed);
    commands::Budget budget(commands::search_of("faults", ""), trace);
    commands::Experiments experiments(*system, trace, budget);
    const std::size_t count = trace.plan.faults.size();
    for (const std::size_t first : {count / 2, count - 1, count / 4}) {
      traces::Kept faults;
      for (std::size_t fault = 0; fault < count; ++fault) {
        if (fault < first || (fault - first) % 3 != 0) {
          faults.push_back(fault);
        }
      }
      const auto fresh = commands::run_again(*system, commands::with_only(trace, faults));
      ASSERT_TRUE(fresh);
      EXPECT_EQ(experiments(faults), fresh->verdict) << seed << " " << first;
    }
  }
}

TEST(Resumed, ARunThatDiesIsReportedAndTheNextOneStarts) {
  const auto system = cli::lottery_system("drawproof");
  const traces::Trace trace = recipe_of_seed(*system, "quick", 1);
  traces::Replays replays({.run = std::bind_front(runs::run_of, std::cref(*system), trace),
                           .forks = true,
                           .answer = [](const traces::LiveRun& run, const Json& question) {
                             if (question == "die") {
                               std::_Exit(EXIT_FAILURE);
                             }
                             return traces::hex(run.world.digest().value());
                           }});
  ASSERT_TRUE(replays.go({.events = 5000}));
  const std::optional<std::string> digest = replays.ask("digest");
  EXPECT_FALSE(replays.ask("die"));
  for (std::uint64_t events = 6000; events < 6040; ++events) {  // more than it keeps
    ASSERT_TRUE(replays.go({.events = events}, true));
  }
  EXPECT_NE(replays.ask("digest"), digest);
  ASSERT_TRUE(replays.go({.events = 5000}));
  EXPECT_EQ(replays.ask("digest"), digest);
}

}  // namespace
}  // namespace traces_test
