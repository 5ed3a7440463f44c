#include "traces/trial/sweep.h"

#include <algorithm>

#include "traces/apart.h"
#include "traces/fuzz/quota_names.h"
#include "traces/text.h"
#include "traces/trial/parting.h"
#include "traces/trial/play.h"
#include "traces/writer.h"

namespace trial {
namespace {

fuzz::Result run(const Trial& trial, const fuzz::Task& task) {
  fuzz::Coverage coverage(task.coverage_from_ms.value_or(0));
  const Played played = play(trial, {.seed = task.seed,
                                     .branch = task.branch,
                                     .coverage = task.coverage_from_ms ? &coverage : nullptr});
  const traces::Verdict& verdict = played.trace.verdict;
  commands::Counted counted{played.events, verdict.at_us, played.struck, played.situations,
                            {}, played.trace.checkpoints};
  counted.violated.assign(played.violated.begin(), played.violated.end());
  fuzz::Result result =
      commands::result_of(verdict, counted, task.compared, [&] { return played.trace; });
  result.features = coverage.features();
  return result;
}

// In another process, because Trial::begin may be what has hung or crashed.
std::string dead_trace(const Trial& trial, const fuzz::Task& task, const std::string& message) {
  constexpr unsigned kLimit_s = 60;
  const auto begin = [&] {
    traces::Trace trace = recipe_of(trial, {.seed = task.seed, .branch = task.branch});
    trace.verdict.outcome = traces::Outcome::aborted;
    trace.verdict.message = traces::legible(message);
    trace.verdict.whole = false;
    return traces::to_text(trace);
  };
  return traces::Apart(begin, kLimit_s).wait().value_or("");
}

}  // namespace

fuzz::Subject subject_of(const Trial& trial) {
  return {.run = [&trial](const fuzz::Task& task) { return run(trial, task); },
          .program = {},
          .request = {},
          .trace_of_dead = std::bind_front(dead_trace, std::cref(trial))};
}

Swept sweep(const Trial& trial, const SweepOptions& options) { return sweep(trial, options, {}); }

Swept sweep(const Trial& trial, const SweepOptions& options, const commands::OnRun& on_run) {
  const auto reword = [&](const fuzz::Done& done, std::vector<fuzz::Failure>& failures) {
    for (fuzz::Failure& failure : failures) {
      if (failure.cause.kind == fuzz::Kind::non_determinism) {
        failure.message = parting(trial, done.first.task.seed);
      }
    }
    return !on_run || on_run(done, failures);
  };
  Swept swept = commands::sweep_seeds(subject_of(trial), options, reword);
  fuzz::Counts reached = swept.reached;
  std::vector<Sometimes> wanted = trial.sometimes;
  for (const auto& [name, seeds] : swept.reached) {
    if (const std::optional<std::string> quota = fuzz::quota_in(name)) {
      wanted.push_back({*quota});
    }
  }
  for (const auto& [situation, percent] : wanted) {
    const std::uint64_t needed = std::max<std::uint64_t>(1, swept.seeds * percent / 100);
    if (reached[situation] < needed) {
      swept.missed.push_back(fmt::format("\"{}\" in {} of {} seeds, expected {}", situation,
                                         reached[situation], swept.seeds, needed));
    }
  }
  return swept;
}

}  // namespace trial
