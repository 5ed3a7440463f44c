#include "traces/trial/sweep.h"

#include <algorithm>

#include "traces/apart.h"
#include "traces/fuzz/quota_names.h"
#include "traces/fuzz/search/forks.h"
#include "traces/text.h"
#include "traces/trial/boots.h"
#include "traces/trial/parting.h"
#include "traces/trial/play.h"
#include "traces/writer.h"

namespace trial {
namespace {

// A fork goes on to its end, because most failures of programs are only seen there.
fuzz::Result run_forks(const Trial& trial, fuzz::Task task) {
  task.forks_last_ms = 0;
  fuzz::Coverage coverage;
  std::optional<fuzz::Forks> forks;
  Play how{.seed = task.seed, .stop_when_violated = true, .branch = task.branch};
  if (const std::optional<Boot> boot = trial.source->boots->boot_of(trial, how)) {
    for (fuzz::Point& point : task.forks) {
      point.at_ms = std::max<std::int64_t>(point.at_ms, boot->until.count());
    }
  }
  how.coverage = task.coverage_from_ms ? &coverage : nullptr;
  how.plan = [&](const fuzz::Forks::PlanOf& plan_of) {
    return forks.emplace(task, plan_of, coverage).plan();
  };
  how.between = [&](const traces::LiveRun& run, simnet::Time next) {
    if (next != simnet::Time::max()) {
      forks->before_event(run, next);
    }
  };
  const Played played = play(trial, how);
  fuzz::Result result;
  result.outcome = played.trace.verdict.outcome;
  result.digest = played.trace.verdict.digest;
  result.events = played.events;
  return forks->finish(result);
}

// `repeats_from_second_0`: the second run of a seed uses no snapshot.
fuzz::Result run(const Trial& trial, bool repeats_from_second_0, const fuzz::Task& task) {
  if (!task.forks.empty()) {
    return run_forks(trial, task);
  }
  fuzz::Coverage coverage(task.coverage_from_ms.value_or(0));
  const Played played = play(trial, {.seed = task.seed,
                                     .branch = task.branch,
                                     .coverage = task.coverage_from_ms ? &coverage : nullptr,
.from_second_0 = task.second && repeats_from_second_0});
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

// A branch may belong to any block of seeds, which is not worth a snapshot for one run.
void prepare(const Trial& trial, const fuzz::Task& task) {
  if (task.branch.empty() && task.forks.empty() && !task.second) {
    prepare_start_up(trial, {.seed = task.seed});
  }
}

fuzz::Subject subject_for(const Trial& trial, bool repeats_from_second_0) {
  return {.run = std::bind_front(run, std::cref(trial), repeats_from_second_0),
          .program = {},
          .request = {},
          .forks = trial.may_fork && trial.source && trial.source->boots,
          .trace_of_dead = std::bind_front(dead_trace, std::cref(trial)),
          .prepare = std::bind_front(prepare, std::cref(trial))};
}

}  // namespace

fuzz::Subject subject_of(const Trial& trial) { return subject_for(trial, false); }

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
  Swept swept =
      commands::sweep_seeds(subject_for(trial, options.repeat_percent == 100), options, reword);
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
