// A system that implements only runs::System gets the searches, and a search that implements only
// search::Search runs on it.
#include <gtest/gtest.h>

#include <filesystem>

#include "properties/engine/search/search.h"
#include "properties/engine/trace/writer.h"
#include "tests/support/folder.h"
#include "tests/traces/search/toy_system.h"
#include "traces/commands/program/one_system.h"
#include "traces/commands/run/run.h"
#include "traces/commands/shrink.h"

namespace any_system_test {
namespace {

constexpr toy::Options kCorrect{};
constexpr toy::Options kWrong{.forgets_payments = true};

class AnySystem : public testing::Test {
 protected:
  // Both return the exit code, and keep what is printed.
  int command(const toy::Options& toy, std::vector<std::string> words) {
    words.insert(words.begin(), "toy");
    words.insert(words.end(), {"--findings", folder_.file("findings")});
    std::vector<char*> arguments;
    arguments.reserve(words.size());
    for (std::string& word : words) {
      arguments.push_back(word.data());
    }
    const auto system = toy::system_with(toy);
    return captured([&] {
      return commands::run_program_of(*system, {.system = system}, "",
                                      static_cast<int>(arguments.size()), arguments.data());
    });
  }
  int sweep(const toy::Options& toy, commands::RunOptions options) {
    options.seeds = options.seeds.empty() ? "1..1" : options.seeds;
    options.findings = folder_.file("findings");
    options.budget = "faults";
    return captured([&] { return run_seeds({.system = toy::system_with(toy)}, options); });
  }

  // Finds the mistake by aimed faults, and returns the folder in which its trace is stored.
  std::string store_a_failure() {
    commands::RunOptions options;
    options.aimed_runs = 20;
    EXPECT_EQ(sweep(kWrong, options), 1) << out_;
    std::filesystem::create_directory(folder_.file("stored"));
    std::filesystem::copy(support::trace_in(folder_.file("findings/toy"), "-seed-1.json"),
                          folder_.file("stored/seed-1.json"));
    return folder_.file("stored");
  }

  testing::AssertionResult has_printed(const std::string& text) const {
    return out_.find(text) == std::string::npos ? testing::AssertionFailure() << out_
                                                : testing::AssertionSuccess();
  }

  support::Folder folder_;
  std::string out_;

 private:
  int captured(const std::function<int()>& work) {
    testing::internal::CaptureStdout();
    const int code = work();
    out_ = testing::internal::GetCapturedStdout();
    return code;
  }
};

TEST_F(AnySystem, GetsSeeds) {
  EXPECT_EQ(command(kCorrect, {"run", "--seeds", "1..40", "--repeat-check"}), 0) << out_;
  EXPECT_EQ(command(kWrong, {"run", "--seeds", "1..40"}), 1) << out_;
  EXPECT_TRUE(has_printed("the bill is paid again"));
}

TEST_F(AnySystem, GetsAimedFaults) {
  store_a_failure();
  EXPECT_TRUE(has_printed("of the aimed search"));
  commands::RunOptions options;
  options.aimed_runs = 20;
  EXPECT_EQ(sweep(kCorrect, options), 0) << out_;
  EXPECT_TRUE(has_printed("1 site, 2 of 2 aimed faults tried"));
  EXPECT_EQ(
      command(kWrong, {"fuzz", "--search", "aimed", "--runs", "12", "--db", folder_.file("c.db")}),
      1);
  EXPECT_TRUE(has_printed("aimed run of seed 1"));
}

TEST_F(AnySystem, GetsSingleFaults) {
  for (const char* const where : {"faults", "calls"}) {
    EXPECT_EQ(command(kCorrect, {"prove", "--only", where}), 0) << out_;
    EXPECT_TRUE(has_printed("PROVED"));
    EXPECT_EQ(command(kWrong, {"prove", "--only", where}), 1) << out_;
    EXPECT_TRUE(has_printed("the bill is paid again"));
  }
  EXPECT_EQ(command(kCorrect, {"prove", "--only", "orders"}), 2);
}

TEST_F(AnySystem, GetsShrinking) {
  const auto system = toy::system_with(kWrong);
  std::uint64_t shrunk = 0;
  for (std::uint64_t seed = 1; seed <= 40; ++seed) {
    const traces::Trace trace = system->play({.trace = system->draw({.seed = seed})}).trace;
    if (runs::is_failure(trace.verdict) && trace.plan.faults.size() > 1) {
      const auto small = commands::make_small(*system, trace, commands::search_of("auto", ""));
      ASSERT_TRUE(small.has_value()) << seed;
      EXPECT_EQ(small.value_or(commands::Small()).trace.plan.faults.size(), 1U) << seed;
      ++shrunk;
    }
  }
  EXPECT_GT(shrunk, 0U);
}

TEST_F(AnySystem, GetsStoredTraces) {
  commands::RunOptions options;
  options.regressions = store_a_failure();
  EXPECT_EQ(sweep(kWrong, options), 1) << out_;
  EXPECT_TRUE(has_printed("1 still failing, 0 fixed"));
  EXPECT_EQ(sweep(kCorrect, options), 0) << out_;
  EXPECT_TRUE(has_printed("0 still failing, 1 fixed"));
}

TEST_F(AnySystem, AFixedTraceWhoseRunIsKilledOnceIsFixed) {
  commands::RunOptions options;
  options.regressions = store_a_failure();
  const std::string kill_switch = folder_.write("kill", "");
  EXPECT_EQ(sweep({.kill_switch = kill_switch.c_str()}, options), 0) << out_;
  EXPECT_TRUE(has_printed("0 still failing, 1 fixed"));
  EXPECT_FALSE(std::filesystem::exists(kill_switch));
}

using HangAfter = AnySystem;
// The mistake is fixed, but a run now takes longer than the short limit.
constexpr toy::Options kSlow{.busy_s = 0.05};

TEST_F(HangAfter, GovernsStoredTraces) {
  commands::RunOptions options;
  options.regressions = store_a_failure();
  options.sweep.hang_after_us = 60'000'000;
  EXPECT_EQ(sweep(kSlow, options), 0) << out_;
  EXPECT_TRUE(has_printed("0 still failing, 1 fixed"));
  options.sweep.hang_after_us = 200'000;
  EXPECT_EQ(sweep({.busy_s = 1}, options), 5) << out_;
  EXPECT_TRUE(has_printed("its run dies or hangs"));
}

TEST_F(HangAfter, GovernsKnownFindings) {
  store_a_failure();
  const auto fuzz = [this](const toy::Options& toy, const char* limit, const char* database) {
    return command(toy,
                   {"fuzz", "--runs", "1", "--hang-after", limit, "--db", folder_.file(database)});
  };
  EXPECT_EQ(fuzz({.busy_s = 1}, "200ms", "short.db"), 5) << out_;
  EXPECT_TRUE(has_printed("it crashed or took too long"));
  EXPECT_EQ(fuzz(kSlow, "1m", "long.db"), 0) << out_;
  EXPECT_TRUE(has_printed("0 still fail"));
}

// Plays the seeds downwards, and ends at the first that fails.
class Countdown final : public search::Search {
 public:
  std::optional<runs::Recipe> next() override {
    return seed_ == 0 ? std::nullopt : std::optional<runs::Recipe>(fuzz::Task{.seed = seed_--});
  }
  bool learn(const runs::Run& run) override {
    seen.push_back(run.done.first.task.seed);
    return failures_of(run.done).empty();
  }

  std::vector<std::uint64_t> seen;

 private:
  std::uint64_t seed_ = 40;
};

TEST(AnySearch, LearnsTheSameWithAnyNumberOfJobs) {
  const auto seen_with = [](const toy::Options& toy, std::size_t jobs) {
    const auto system = toy::system_with(toy);
    runs::Queue queue(*system, {.jobs = jobs});
    Countdown countdown;
    EXPECT_EQ(search::run(countdown, queue), !toy.forgets_payments);
    return countdown.seen;
  };
  const std::vector<std::uint64_t> all = seen_with(kCorrect, 8);
  EXPECT_EQ(all.size(), 40U);
  EXPECT_TRUE(std::ranges::is_sorted(all, std::greater()));
  EXPECT_EQ(seen_with(kWrong, 8), seen_with(kWrong, 1));
}

}  // namespace
}  // namespace any_system_test
