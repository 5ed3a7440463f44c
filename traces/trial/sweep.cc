#include "traces/trial/sweep.h"

#include <algorithm>

#include "traces/fuzz/quota_names.h"
#include "traces/runs/forks.h"
#include "traces/runs/processes/apart.h"
#include "traces/search/aimed/rounds.h"
#include "traces/search/aimed/seen.h"
#include "traces/text.h"
#include "traces/trial/boots.h"
#include "traces/trial/fault_plan.h"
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
  task.forks = after_start_up(task.forks, trial.source->boots->boot_of(trial, how));
  how.drops_trace_that_holds = true;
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

// The trial whose faults are those of the task, if that has any.
Trial trial_for(const Trial& trial, const fuzz::Task& task) {
  return task.aimed ? with_aimed_plan(trial, *task.aimed) : trial;
}

fuzz::Result run_aimed(const Trial& trial, bool from_second_0, const fuzz::Task& task) {
  aim::Seen seen;
  const Play how{.seed = task.seed,
                 .from_second_0 = from_second_0,
                 .seen = &seen,
                 .drops_trace_that_holds = !task.compared};
  fuzz::Result result = result_of(play(trial_for(trial, task), how), task.compared);
  result.more = to_text(seen);
  return result;
}

fuzz::Result run(const Trial& trial, bool from_second_0, const fuzz::Task& task) {
  if (task.aimed) {
    return run_aimed(trial, from_second_0, task);
  }
  if (!task.forks.empty()) {
    return run_forks(trial, task);
  }
  fuzz::Coverage coverage(task.coverage_from_ms.value_or(0));
  const Played played = play(trial, {.seed = task.seed,
                                     .branch = task.branch,
                                     .coverage = task.coverage_from_ms ? &coverage : nullptr,
                                     .from_second_0 = from_second_0,
                                     .drops_trace_that_holds = !task.compared});
  fuzz::Result result = result_of(played, task.compared);
  result.features = coverage.features();
  return result;
}

// In another process, because Trial::begin may be what has hung or crashed.
std::string dead_trace(const Trial& trial, const fuzz::Task& task, const std::string& message) {
  constexpr unsigned kLimit_s = 60;
  const auto begin = [&] {
    traces::Trace trace =
        recipe_of(trial_for(trial, task),
                  {.seed = task.seed, .branch = task.aimed ? fuzz::Branch() : task.branch});
    trace.verdict.outcome = traces::Outcome::aborted;
    trace.verdict.message = traces::legible(message);
    trace.verdict.whole = false;
    return traces::to_text(trace);
  };
  return traces::Apart(begin, kLimit_s).wait().value_or("");
}

// Decides where a worker begins, just before it is forked.
class Starts {
 public:
  Starts(const Trial& trial, bool repeats_all_from_second_0)
      : trial_(trial), repeats_all_from_second_0_(repeats_all_from_second_0) {}

  // The first repeat of each block of seeds begins at second 0, which checks their start-up.
  // A dropped snapshot is made again only for a seed, because branches jump between blocks.
  void prepare(const fuzz::Task& task) {
    const Play how{.seed = task.seed};
    const std::optional<Boot> boot = trial_.source && trial_.source->boots
                                         ? trial_.source->boots->boot_of(trial_, how)
                                         : std::nullopt;
    from_second_0_ =
        boot && task.second &&
        (repeats_all_from_second_0_ || (!task.aimed && checked_.insert(boot->seed).second));
    if (task.branch.empty() && task.forks.empty() && !task.second) {
      prepare_start_up(trial_, how);
    }
  }
  bool from_second_0() const { return from_second_0_; }

 private:
  const Trial& trial_;
  const bool repeats_all_from_second_0_;
  std::set<std::uint64_t> checked_;  // boot seeds
  bool from_second_0_ = false;
};

}  // namespace

fuzz::Result result_of(const Played& played, bool compared) {
  const traces::Verdict& verdict = played.trace.verdict;
  commands::Counted counted{played.events, verdict.at_us, played.struck, played.situations,
                            {}, played.trace.checkpoints};
  counted.violated.assign(played.violated.begin(), played.violated.end());
  fuzz::Result result =
      commands::result_of(verdict, counted, compared, [&] { return played.trace; });
  result.blind_spots = played.blind_spots;
  return result;
}

fuzz::Subject subject_for(const Trial& trial, bool repeats_all_from_second_0) {
  const auto starts = std::make_shared<Starts>(trial, repeats_all_from_second_0);
  return {.run = [&trial, starts](
                     const fuzz::Task& task) { return run(trial, starts->from_second_0(), task); },
          .program = {},
          .request = {},
          .forks = trial.may_fork && trial.source && trial.source->boots,
          .trace_of_dead = std::bind_front(dead_trace, std::cref(trial)),
          .prepare = std::bind_front(&Starts::prepare, starts),
          .aiming = trial.source && trial.source->targets ? std::make_shared<fuzz::Aiming>(fuzz::Aiming{.scenes = {*trial.source->targets}}) : nullptr};
}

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
