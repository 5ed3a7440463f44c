#include "traces/trial/sweep.h"

#include <algorithm>
#include <map>
#include <utility>

#include "traces/fuzz/runs.h"
#include "traces/fuzz/schedule.h"
#include "traces/terminal/machine.h"
#include "traces/text.h"
#include "traces/trial/parting.h"
#include "traces/trial/play.h"
#include "traces/writer.h"

namespace trial {
namespace {

fuzz::Result run(const Trial& trial, const fuzz::Task& task) {
  const Played played = play(trial, {.seed = task.seed});
  const traces::Verdict& verdict = played.trace.verdict;
  fuzz::Result result;
  result.outcome = verdict.outcome;
  result.property = verdict.property;
  result.message = verdict.message;
  result.digest = verdict.digest;
  result.events = played.events;
  result.probes = {played.situations.begin(), played.situations.end()};
  result.virtual_us = verdict.at_us;
  for (const auto& [kind, times] : played.struck) {
    result.faults[std::string(faults::to_string(kind))] = times;
  }
  if (!verdict.property.empty()) {
    result.violated = {verdict.property};
  }
  if (verdict.outcome == traces::Outcome::aborted && !verdict.aborts.empty()) {
    result.place = verdict.aborts.front().host;
  }
  if (task.compared) {
    result.checkpoints = played.trace.checkpoints;
  }
  if (verdict.outcome != traces::Outcome::holds) {
    result.trace = traces::to_text(played.trace);
  }
  return result;
}

void add(Finding& finding, const fuzz::Failure& failure, const fuzz::Ending& ending) {
  if (finding.seeds++ == 0) {
    finding = {failure.cause, failure.message, 1, ending.task.seed, {}};
  }
  if (ending.result && !ending.result->trace.empty() && finding.traces.size() < kTracesMax) {
    finding.traces.push_back(ending.result->trace);
  }
}

}  // namespace

fuzz::Subject subject_of(const Trial& trial) {
  return {.run = [&trial](const fuzz::Task& task) { return run(trial, task); },
          .program = {},
          .request = {}};
}

Swept sweep(const Trial& trial, const SweepOptions& options) {
  Swept swept;
  std::map<fuzz::Cause, Finding> findings;
  std::map<std::string, std::uint64_t> reached;  // in how many seeds
  const auto take = [&](const fuzz::Done& done) {
    ++swept.seeds;
    for (fuzz::Failure& failure : failures_of(done)) {
      if (failure.cause.kind == fuzz::Kind::non_determinism) {
        failure.message = parting(trial, done.first.task.seed);
      }
      add(findings[failure.cause], failure, done.first);
    }
    const fuzz::Result result = done.first.result.value_or(fuzz::Result());
    swept.events += result.events;
    for (const auto& [situation, times] : result.probes) {
      ++reached[situation];
    }
    for (const auto& [kind, times] : result.faults) {
      swept.faults += times;
    }
  };
  const auto go_on = [&] {
    if (options.progress) {
      options.progress(swept.seeds);
    }
    return !options.interrupted || !options.interrupted();
  };
  const fuzz::PoolOptions pool{options.jobs == 0 ? terminal::processors() : options.jobs,
                               options.hang_after_s * 1'000'000, terminal::processor_us};
  fuzz::Runs(subject_of(trial), pool, terminal::monotonic_us)
      .sweep(
          options.first, options.last,
          [&](std::uint64_t seed) {
            return fuzz::chosen_for_repeat(0, seed, options.repeat_percent);
          },
          take, go_on);
  for (auto& [cause, finding] : findings) {
    swept.findings.push_back(std::move(finding));
  }
  for (const auto& [situation, percent] : trial.sometimes) {
    const std::uint64_t needed = std::max<std::uint64_t>(1, swept.seeds * percent / 100);
    if (reached[situation] < needed) {
      swept.missed.push_back(fmt::format("\"{}\" in {} of {} seeds, expected {}", situation,
                                         reached[situation], swept.seeds, needed));
    }
  }
  return swept;
}

}  // namespace trial
