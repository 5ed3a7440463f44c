#include "traces/causes/experiments.h"

#include <algorithm>

#include "faults/nemesis.h"
#include "properties/engine/processes/snapshot_memory.h"
#include "properties/engine/runs/queue.h"

namespace commands {
namespace {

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

std::optional<traces::Trace> run_again(const runs::System& system, const traces::Trace& recipe,
                                       const traces::RunHow& how) {
  std::optional<runs::Run> run = runs::run_one(system, {.trace = recipe, .how = how});
  if (!run || !run->trace) {
    return std::nullopt;
  }
  run->trace->note = recipe.note;
  return std::move(run->trace);
}

Experiments::Experiments(const runs::System& system, const traces::Trace& trace, Budget& budget,
                         double spent_s)
    : system_(system),
      trace_(trace),
      budget_(budget),
      // Programs mostly fail at the end of a run, and a whole one need not be made again.
      how_{.stop_when_unsafe = !system.about.has_slow_runs(), .heeds_interrupts = false},
      limit_s_(runs::limit_for_variations(spent_s).seconds()),
      replays_({.run = std::bind_front(runs::run_of, std::cref(system), std::cref(trace)),
                .how = how_,
                .forks = true,
                .limit_s = limit_s_,
                .answer = withdraw,
                .memory_bytes = terminal::snapshot_memory_bytes()}) {}

std::optional<std::string> Experiments::run_without(const traces::Kept& removed,
                                                    const traces::Kept& faults) {
  std::optional<std::string> text;
  // A fork is not worth its cost before the first fault. The start-up has a snapshot already, and
  // forking before its end would replay it from second 0.
  if (system_.about.forking != runs::Forking::nothing && !removed.empty() && removed.front() > 0 &&
      trace_.plan.faults[removed.front()].at_ms > runs::start_of_faults_ms(system_, trace_)) {
    const std::chrono::milliseconds first_change(trace_.plan.faults[removed.front()].at_ms);
    if (replays_.go({.before = simnet::Time(first_change)}, true)) {
      text = replays_.finish(removed);
    }
  }
  if (!text) {
    text = runs::answer_to({.work = runs::run_of(system_, with_only(trace_, faults), how_),
                            .hang_after_us = std::int64_t{limit_s_} * 1'000'000});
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
  if (system_.about.has_slow_runs() && run.verdict.whole &&
      run.plan.faults.size() == faults.size()) {
    whole_runs_.insert_or_assign(faults, run);
  }
  return run.verdict;
}

std::optional<traces::Trace> Experiments::whole_run_with(const traces::Kept& faults) const {
  const auto run = whole_runs_.find(faults);
  return run == whole_runs_.end() ? std::nullopt : std::optional(run->second);
}

std::optional<std::vector<traces::Verdict>> check_causes(const runs::System& system,
                                                         const traces::Trace& trace) {
  if (trace.verdict.outcome == traces::Outcome::holds ||
      trace.verdict.outcome == traces::Outcome::interrupted) {
    return std::nullopt;
  }
  if (!trace.plan.faults.empty()) {
    system.prepare(&trace);
  }
  Budget budget(search_of("faults", ""), trace);
  Experiments experiments(system, trace, budget);
  return traces::check_needed(trace, std::ref(experiments)).without;
}

}  // namespace commands
