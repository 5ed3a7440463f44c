#include "properties/engine/search/aimed/until_failure.h"

#include "properties/engine/search/aimed/rounds.h"
#include "properties/engine/search/seeds/tally.h"
#include "system/text/text.h"

namespace search {

AimedSweep aim_until_failure(const runs::System& system, std::uint64_t most_runs,
                             const SweepOptions& options, const OnRun& on_failure,
                             const std::function<void(const aim::Coverage&)>& on_progress) {
  fuzz::AimedRounds rounds(*system.about.aiming, {.share = {.most_runs = most_runs},
                                                  .repeat_percent = options.repeat_percent});
  runs::Queue queue(system, queue_options_of(options));
  Tally tally;
  std::optional<runs::Run> failed;
  const auto on_run = [&](const runs::Run& run) {
    const std::vector<fuzz::Failure> failures = failures_of(run.done);
    tally.add(run.done, failures);
    if (!failures.empty()) {
      failed = run;
    }
    return failures.empty();
  };
  const auto show_progress = [&] {
    on_progress(rounds.counts());
    return true;
  };
  run_keeping_failures(rounds, queue, {.on_run = on_run, .go_on = show_progress});
  AimedSweep all{.swept = {}, .coverage = rounds.finish()};
  Swept swept = tally.swept();
  if (failed) {
    const fuzz::Task& task = failed->done.first.task;
    std::vector<fuzz::Failure> failures = failures_of(failed->done);
    if (failed->has_died()) {
      all.trace_of_dead = runs::trace_of_dead(system, task, failures.front().message);
    } else {
      on_failure(failed->done, failures);
    }
    for (Finding& finding : swept.findings) {
      finding.found_by = fmt::format("run {} of the aimed search", failed->number + 1);
    }
  }
  add(all.swept, std::move(swept));
  return all;
}

}  // namespace search
