#include "tests/driver/commands.h"

#include <gtest/gtest-spi.h>

#include <iostream>

#include "properties/engine/processes/apart.h"
#include "simnet/keep_memory.h"
#include "system/input/format.h"
#include "system/rpc/codec.h"
#include "tests/driver/sequence.h"
#include "tests/properties/searched.h"
#include "traces/lottery/universes.h"
#include "traces/terminal/progress.h"

namespace driver {
namespace {

constexpr unsigned kHangsAfter_s = 20;  // of CPU time; a case takes less than a tenth of a second
// At most. Otherwise a lottery that sells nothing would pass.
constexpr std::int64_t kCasesPerChargeOrFault = 3;

struct CaseResult {
  std::string failures;  // empty: it has passed
  std::int64_t charges = 0;
  std::int64_t faults = 0;
};
BOOST_DESCRIBE_STRUCT(CaseResult, (), (failures, charges, faults))

class Checker {
 public:
  Checker(const std::vector<Command>& commands, const std::function<void(Lottery&)>& expectations)
      : commands_(commands), expectations_(expectations) {}

  // In a process of its own, so that a lottery that crashes or hangs is shrunk like any other
  // failure. With `prints`, it prints the sequence as a test, and saves a trace.
  CaseResult run_apart(const Sequence& sequence, bool prints) const {
    std::cout.flush();
    const auto result =
        traces::Apart([&] { return rpc::encode(run(sequence, prints)); }, kHangsAfter_s).wait();
    return result ? rpc::decode<CaseResult>(*result)
                  : CaseResult{.failures = "The simulator has crashed or hung.\n"};
  }

 private:
  CaseResult run(const Sequence& sequence, bool prints) const {
    using Reporter = testing::ScopedFakeTestPartResultReporter;
    testing::TestPartResultArray failures;
    const Reporter reporter(Reporter::INTERCEPT_ONLY_CURRENT_THREAD, &failures);
    const auto print = [](const std::string& statement) {
      std::cout << "  " << statement << '\n' << std::flush;
    };
    Lottery lottery(sequence.options(), prints ? Lottery::Transcript(print) : nullptr);
    for (auto step = sequence.steps.begin(); step != sequence.steps.end() && failures.size() == 0;
         ++step) {
      commands_[step->command].run(lottery, step->choices);
      expectations_(lottery);
    }
    const bool has_failed_early = failures.size() > 0;
    lottery.finish();
    if (!has_failed_early) {
      expectations_(lottery);
    }
    if (prints) {
      std::cout << "}\n\n" << std::flush;
      lottery.save_trace();
      std::cout.flush();
    }
    CaseResult result{.failures = {},
                      .faults = static_cast<std::int64_t>(lottery.faults_injected())};
    for (int i = 0; i < failures.size(); ++i) {
      const testing::TestPartResult& failure = failures.GetTestPartResult(i);
      const std::string_view message = failure.message();
      constexpr std::string_view kOfAddFailure = "Failed\n";
      result.failures += fmt::format(
          "{}\n", message.substr(message.starts_with(kOfAddFailure) ? kOfAddFailure.size() : 0));
    }
    for (const Buyer& buyer : lottery.buyers()) {
      result.charges += std::ssize(lottery.bank().charges_of(buyer));
    }
    return result;
  }

  const std::vector<Command>& commands_;
  const std::function<void(Lottery&)>& expectations_;
};

}  // namespace

void check_sequences(int cases, const std::vector<Command>& commands,
                     const std::function<void(Lottery&)>& expectations) {
  simnet::keep_freed_memory();
  cli::prepare_workers();
  const Checker checker(commands, expectations);
  const properties::Search search{
      .name = properties::name_of_this_test(), .cases = cases, .seed = properties::asked_seed()};
  terminal::ProgressLine progress(false);
  std::uint64_t passed = 0;
  std::size_t steps = 0;
  CaseResult totals;
  std::optional<Sequence> smallest;
  const auto summary = [&] {
    return fmt::format("{} cases with {} steps, {} charges and {} faults", passed, steps,
                       totals.charges, totals.faults);
  };
  const properties::Searched searched = properties::check(search, [&] {
    const Sequence sequence = *any_sequence(commands);
    const CaseResult result = checker.run_apart(sequence, false);
    if (!result.failures.empty()) {
      smallest = sequence;
    } else if (!smallest) {
      ++passed;
      steps += sequence.steps.size();
      totals.charges += result.charges;
      totals.faults += result.faults;
    }
    progress.show(passed, smallest ? 0 : properties::cases_of(search),
                  smallest
                      ? fmt::format("shrinking a failure, {} steps left", smallest->steps.size())
                      : summary());
    RC_ASSERT(result.failures.empty());
  });
  progress.clear();
  if (!smallest) {
    EXPECT_EQ(searched.failure, "");
    const bool has_tested = std::min(totals.charges, totals.faults) * kCasesPerChargeOrFault >=
                            static_cast<std::int64_t>(passed);
    EXPECT_TRUE(has_tested) << "Too few cards were charged, or too few faults took effect";
    std::cout << (has_tested ? "Passed: " : "Inconclusive: ") << summary() << '\n';
    return;
  }
  std::cout << fmt::format(
      "Case {} of RC_PARAMS=seed={} fails. It shrinks to this test:\n\nTEST(Regression, Shrunk) "
      "{{\n",
      passed + 1, properties::asked_seed());
  std::cout << checker.run_apart(*smallest, true).failures;
  ADD_FAILURE() << "the test above";
}

}  // namespace driver
