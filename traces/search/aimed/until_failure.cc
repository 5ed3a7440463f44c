#include "traces/search/aimed/until_failure.h"

#include "traces/search/aimed/rounds.h"
#include "traces/search/seeds/tally.h"
#include "traces/terminal/progress.h"
#include "traces/text.h"

namespace search {

AimedSweep aim_until_failure(const runs::System& system, std::uint64_t most_runs,
                             const commands::SweepOptions& options,
                             const commands::OnRun& on_failure) {
  fuzz::AimedRounds rounds(*system.about.aiming, {.share = {.most_runs = most_runs},
                                                  .repeat_percent = options.repeat_percent});
  runs::Queue queue(system, queue_options_of(options));
  terminal::ProgressLine line(false);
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
    if (const aim::Coverage so_far = rounds.counts(); so_far.aims > 0) {
      // The first failure ends it, so there is no share that is done.
      const std::string limit =
          most_runs == UINT64_MAX ? "" : fmt::format(" of at most {}", most_runs);
      line.show(0, 0, fmt::format("{}{} aimed runs; {}", so_far.runs, limit, words_of(so_far)));
    }
    return true;
  };
  run_keeping_failures(rounds, queue, {.on_run = on_run, .go_on = show_progress});
  line.clear();
  AimedSweep all{.swept = {}, .coverage = rounds.finish()};
  commands::Swept swept = tally.swept();
  if (failed) {
    const fuzz::Task& task = failed->done.first.task;
    std::vector<fuzz::Failure> failures = failures_of(failed->done);
    if (failed->has_died()) {
      all.trace_of_dead = runs::trace_of_dead(system, task, failures.front().message);
    } else {
      on_failure(failed->done, failures);
    }
    for (commands::Finding& finding : swept.findings) {
      finding.found_by = fmt::format("run {} of the aimed search", failed->number + 1);
    }
  }
  add(all.swept, std::move(swept));
  return all;
}

}  // namespace search
