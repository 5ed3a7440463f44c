#include "traces/search/aimed/until_failure.h"

#include "traces/runs/subject.h"
#include "traces/search/aimed/rounds.h"
#include "traces/search/seeds/tally.h"
#include "traces/terminal/progress.h"
#include "traces/text.h"

namespace search {
namespace {

// The faults of a run change each other's timing. So shrinking, which only removes some of them,
// may end with several although another one is enough. This tries each alone, and gives `finding`
// the first run that fails in the same way. Returns the runs: one may also fail in another way,
// which is a finding of its own.
commands::Swept simplify(commands::Finding& finding, std::vector<runs::Recipe> single_faults,
                         runs::Queue& queue) {
  Listed singles(std::move(single_faults));
  Tally tally;
  const auto on_run = [&](const runs::Run& run) {
    const std::vector<fuzz::Failure> failures = failures_of(run.done);
    tally.add(run.done, failures);
    const std::optional<fuzz::Result>& result = run.done.first.result;
    if (failures.empty() || failures.front().cause != finding.cause || !result) {
      return true;
    }
    finding.traces = {result->trace};
    finding.message = failures.front().message;
    return false;
  };
  run_keeping_failures(singles, queue, {.on_run = on_run});
  commands::Swept others = tally.swept();
  for (commands::Finding& other : others.findings) {
    other.found_by = "one fault of " + finding.found_by;
  }
  return others;
}

}  // namespace

AimedSweep aim_until_failure(const runs::System& system, const AimedOptions& aimed,
                             const commands::SweepOptions& options,
                             const commands::OnRun& on_failure) {
  fuzz::AimedRounds rounds(*system.aiming, {.share = {.most_runs = aimed.most_runs},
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
      const aim::Progress progress = progress_of(so_far, aimed.most_runs);
      line.show(progress.done, progress.total, words_of(so_far));
    }
    return true;
  };
  run_keeping_failures(rounds, queue, {.on_run = on_run, .go_on = show_progress});
  line.clear();
  AimedSweep all{.swept = {}, .coverage = rounds.finish()};
  commands::Swept swept = tally.swept();
  commands::Swept others;
  if (failed) {
    const fuzz::Task& task = failed->done.first.task;
    std::vector<fuzz::Failure> failures = failures_of(failed->done);
    if (failed->has_died()) {
      all.trace_of_dead =
          runs::subject_of(borrowed(system)).trace_of_dead(task, failures.front().message);
    } else {
      on_failure(failed->done, failures);
    }
    for (commands::Finding& finding : swept.findings) {
      finding.found_by = fmt::format("run {} of the aimed search", failed->number + 1);
    }
    if (aimed.simplifies && swept.findings.size() == 1 && !swept.findings.front().traces.empty()) {
      others = simplify(swept.findings.front(), rounds.single_faults_of(task), queue);
    }
  }
  add(all.swept, std::move(swept));
  add(all.swept, std::move(others));
  return all;
}

}  // namespace search
