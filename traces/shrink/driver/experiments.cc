#include "traces/shrink/driver/experiments.h"

#include <algorithm>

#include "faults/nemesis.h"
#include "traces/terminal/snapshot_memory.h"

namespace commands {
namespace {

// A run has hung when it takes kPatience times the processor time of the original one.
constexpr double kPatience = 50;
constexpr double kPatienceLeast_s = 30;
constexpr unsigned kUnknownRun_s = 600;

std::string withdraw(const traces::LiveRun& run, const faults::Json& removed) {
  for (const faults::Json& fault : removed) {
    run.nemesis.withdraw(fault);
  }
  return {};
}

}  // namespace

traces::Trace with_only(traces::Trace trace, const traces::Kept& faults) {
  const faults::Plan all = std::exchange(trace.plan, {});
  for (const std::size_t fault : faults) {
    trace.plan.faults.push_back(all.faults[fault]);
  }
  return trace;
}

std::optional<traces::Trace> run_again(const System& system, const traces::Trace& recipe,
                                       const traces::RunHow& how) {
  const std::string text =
      traces::Apart(system.run_of(recipe, how), kUnknownRun_s).wait().value_or("");
  if (text.empty()) {
    return std::nullopt;
  }
  traces::Trace trace = system.parse(text);
  trace.note = recipe.note;
  return trace;
}

Experiments::Experiments(const System& system, const traces::Trace& trace, Budget& budget,
                         double spent_s)
    : system_(system),
      trace_(trace),
      budget_(budget),
      // Programs mostly fail at the end of a run, and a whole one need not be made again.
      how_{.stop_when_unsafe = !system.has_slow_runs, .heeds_interrupts = false},
      limit_s_(spent_s == 0
                   ? kUnknownRun_s
                   : static_cast<unsigned>(std::max(kPatienceLeast_s, kPatience * spent_s))),
      replays_({.run = std::bind_front(&System::run_of, &system, std::cref(trace)),
                .how = how_,
                .forks = true,
                .limit_s = limit_s_,
                .answer = withdraw,
                .memory_bytes = terminal::snapshot_memory_bytes()}) {}

std::optional<std::string> Experiments::run_without(const traces::Kept& removed,
                                                    const traces::Kept& faults) {
  std::optional<std::string> text;
  // A fork is not worth its cost before the first fault.
  if (system_.may_fork && !removed.empty() && removed.front() > 0) {
    const std::chrono::milliseconds first_change(trace_.plan.faults[removed.front()].at_ms);
    if (replays_.go({.before = simnet::Time(first_change)}, true)) {
      text = replays_.finish(removed);
    }
  }
  // The machine may have killed a process, so a run counts as dead only when it has died twice.
  for (int tries = 0; !text && tries < 2; ++tries) {
    text = traces::Apart(system_.run_of(with_only(trace_, faults), how_), limit_s_).wait();
  }
  return text;
}

std::optional<traces::Verdict> Experiments::operator()(const traces::Kept& faults) {
  if (budget_.is_over(replays_.spent_s())) {
    return std::nullopt;
  }
  budget_.count(1);
  traces::Kept removed;
  for (std::size_t fault = 0; fault < trace_.plan.faults.size(); ++fault) {
    if (!std::ranges::binary_search(faults, fault)) {
      removed.push_back(fault);
    }
  }
  const std::string text = run_without(removed, faults).value_or("");
  if (text.empty()) {
    traces::Verdict died;
    died.outcome = traces::Outcome::interrupted;
    return died;
  }
  traces::Trace run = system_.parse(text);
  run.note = trace_.note;
  if (system_.has_slow_runs && run.verdict.whole && run.plan.faults.size() == faults.size()) {
    whole_runs_.insert_or_assign(faults, run);
  }
  return run.verdict;
}

std::optional<traces::Trace> Experiments::whole_run_with(const traces::Kept& faults) const {
  const auto run = whole_runs_.find(faults);
  return run == whole_runs_.end() ? std::nullopt : std::optional(run->second);
}

std::optional<std::vector<traces::Verdict>> check_causes(const System& system,
                                                         const traces::Trace& trace) {
  if (trace.verdict.outcome == traces::Outcome::holds ||
      trace.verdict.outcome == traces::Outcome::interrupted) {
    return std::nullopt;
  }
  if (!trace.plan.faults.empty()) {
    system.prepare_runs_of(trace);
  }
  Budget budget(search_of("faults", ""), trace);
  Experiments experiments(system, trace, budget);
  return traces::check_needed(trace, std::ref(experiments)).without;
}

}  // namespace commands
