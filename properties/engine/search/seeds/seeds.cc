#include "properties/engine/search/seeds/seeds.h"

#include <algorithm>

#include "properties/engine/runs/divergence.h"
#include "properties/engine/runs/quota_names.h"
#include "properties/engine/search/seeds/schedule.h"
#include "properties/engine/search/seeds/tally.h"
#include "system/text/text.h"

namespace search {
namespace {

class Seeds final : public Search {
 public:
  explicit Seeds(const SweepOptions& options) : options_(options) {}

  std::optional<runs::Recipe> next() override {
    if (started_ > options_.last - options_.first) {
      return std::nullopt;
    }
    const std::uint64_t seed = options_.first + started_++;
    return fuzz::Task{.seed = seed,
                      .compared = fuzz::chosen_for_repeat(0, seed, options_.repeat_percent)};
  }

  bool learn(const runs::Run& /*run*/) override { return true; }

 private:
  const SweepOptions& options_;
  std::uint64_t started_ = 0;
};

// A run may also name a quota itself, by a probe.
std::vector<std::string> missed_quotas(std::vector<runs::Quota> quotas, const Swept& swept) {
  for (const auto& [name, seeds] : swept.reached) {
    if (const std::optional<std::string> situation = fuzz::quota_in(name)) {
      quotas.push_back({.situation = *situation});
    }
  }
  std::vector<std::string> missed;
  fuzz::Counts reached = swept.reached;
  for (const auto& [situation, percent] : quotas) {
    const std::uint64_t needed = std::max<std::uint64_t>(1, swept.seeds * percent / 100);
    if (reached[situation] < needed) {
      missed.push_back(fmt::format("\"{}\" in {} of {} seeds, expected {}", situation,
                                   reached[situation], swept.seeds, needed));
    }
  }
  return missed;
}

}  // namespace

Swept sweep(const runs::System& system, const SweepOptions& options, const OnRun& on_run) {
  runs::Queue queue(system, queue_options_of(options));
  Seeds seeds(options);
  Tally tally;
  const auto count = [&](const runs::Run& run) {
    std::vector<fuzz::Failure> failures = failures_of(run.done);
    for (fuzz::Failure& failure : failures) {
      if (failure.cause.kind == fuzz::Kind::non_determinism) {
        // The checkpoints stay, because they are all that is known if the difference does not
        // recur.
        failure.message =
            divergence_of_seed(system, run.done.first.task) + " (" + failure.message + ")";
      }
    }
    const bool goes_on = !on_run || on_run(run.done, failures);
    tally.add(run.done, failures);
    return goes_on;
  };
  const auto show_progress = [&] {
    if (options.progress) {
      options.progress(tally.runs());
    }
    return true;
  };
  run_keeping_failures(seeds, queue, {.on_run = count, .go_on = show_progress});
  Swept swept = tally.swept();
  swept.seeds = tally.runs();
  swept.missed = missed_quotas(system.about.quotas, swept);
  return swept;
}

}  // namespace search
