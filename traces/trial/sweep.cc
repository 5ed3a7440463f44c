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

class Sweeper {
 public:
  Sweeper(const Trial& trial, const SweepOptions& options)
      : trial_(trial),
        options_(options),
        next_(options.first),
        runs_(subject_of(trial),
              {.jobs = options.jobs == 0 ? terminal::processors() : options.jobs,
               .hang_after_us = options.hang_after_s * 1'000'000,
               .processor_us = terminal::processor_us},
              terminal::monotonic_us) {}

  Swept go() {
    runs_.make([this] { return next(); }, [this](const fuzz::Done& done) { take(done); },
               [this] {
                 if (options_.progress) {
                   options_.progress(swept_.seeds);
                 }
                 return !options_.interrupted || !options_.interrupted();
               });
    for (auto& [cause, found] : findings_) {
      for (auto& [seed, trace] : found.traces) {
        found.finding.traces.push_back(std::move(trace));
      }
      swept_.findings.push_back(std::move(found.finding));
    }
    for (const auto& [situation, percent] : trial_.sometimes) {
      const std::uint64_t needed = std::max<std::uint64_t>(1, swept_.seeds * percent / 100);
      if (reached_[situation] < needed) {
        swept_.missed.push_back(fmt::format("\"{}\" in {} of {} seeds, expected {}", situation,
                                            reached_[situation], swept_.seeds, needed));
      }
    }
    return std::move(swept_);
  }

 private:
  struct Found {
    Finding finding;
    std::map<std::uint64_t, std::string> traces;  // by seed
  };

  std::optional<fuzz::Task> next() {
    if (done_) {
      return std::nullopt;
    }
    fuzz::Task task;
    task.seed = next_;
    task.compared = fuzz::chosen_for_repeat(0, next_, options_.repeat_percent);
    done_ = next_++ == options_.last;
    return task;
  }

  void take(const fuzz::Done& done) {
    ++swept_.seeds;
    for (fuzz::Failure& failure : failures_of(done)) {
      if (failure.cause.kind == fuzz::Kind::non_determinism) {
        failure.message = parting(trial_, done.first.task.seed);
      }
      add(failure, done.first);
    }
    if (done.first.result) {
      for (const auto& [situation, times] : done.first.result->probes) {
        ++reached_[situation];
      }
      swept_.events += done.first.result->events;
      for (const auto& [kind, times] : done.first.result->faults) {
        swept_.faults += times;
      }
    }
  }

  void add(const fuzz::Failure& failure, const fuzz::Ending& ending) {
    Found& found = findings_[failure.cause];
    Finding& finding = found.finding;
    const std::uint64_t seed = ending.task.seed;
    if (finding.seeds++ == 0 || seed < finding.first) {
      finding.cause = failure.cause;
      finding.first = seed;
      finding.message = failure.message;
    }
    if (ending.result && !ending.result->trace.empty()) {
      found.traces.emplace(seed, ending.result->trace);
      if (found.traces.size() > kTracesMax) {
        found.traces.erase(std::prev(found.traces.end()));
      }
    }
  }

  const Trial& trial_;
  const SweepOptions& options_;
  std::uint64_t next_;
  bool done_ = false;  // no seed is left
  std::map<fuzz::Cause, Found> findings_;
  std::map<std::string, std::uint64_t> reached_;  // in how many seeds
  Swept swept_;
  fuzz::Runs runs_;
};

}  // namespace

fuzz::Subject subject_of(const Trial& trial) {
  return {.run = [&trial](const fuzz::Task& task) { return run(trial, task); },
          .program = {},
          .request = {}};
}

Swept sweep(const Trial& trial, const SweepOptions& options) {
  return Sweeper(trial, options).go();
}

}  // namespace trial
