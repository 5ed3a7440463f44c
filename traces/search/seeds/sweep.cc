#include "traces/search/seeds/sweep.h"

#include <algorithm>
#include <utility>

#include "traces/search/seeds/schedule.h"
#include "traces/terminal/machine.h"
#include "traces/writer.h"

namespace commands {
namespace {

void count_run(Swept& swept, const fuzz::Result& result) {
  swept.events += result.events;
  traces::add(swept.blind_spots, result.blind_spots);
  for (const auto& [probe, times] : result.probes) {
    ++swept.reached[probe];
  }
  for (const auto& [kind, times] : result.faults) {
    swept.faults += times;
  }
}

void count_failure(Finding& finding, const fuzz::Failure& failure, const fuzz::Ending& run) {
  if (finding.seeds++ == 0) {
    finding = {failure.cause, failure.message, 1, run.task.seed, {}};
  }
  if (run.result && run.result->outcome != traces::Outcome::holds &&
      finding.traces.size() < kTracesMax) {
    finding.traces.push_back(run.result->trace);
  }
}

}  // namespace

fuzz::Result result_of(const traces::Verdict& verdict, Counted counted, bool compared,
                       const std::function<traces::Trace()>& trace) {
  fuzz::Result result;
  result.outcome = verdict.outcome;
  result.property = verdict.property;
  result.violated = std::move(counted.violated);
  result.idle = std::move(counted.idle);
  result.message = verdict.message;
  result.signature = verdict.signature;
  result.digest = verdict.digest;
  result.events = counted.events;
  result.virtual_us = counted.virtual_us;
  for (const auto& [kind, times] : counted.struck) {
    result.faults.emplace(faults::to_string(kind), times);
  }
  result.probes = std::move(counted.probes);
  std::erase_if(result.probes, [](const auto& probe) { return probe.second == 0; });
  if (verdict.outcome == traces::Outcome::aborted && !verdict.aborts.empty()) {
    result.place = std::ranges::min_element(verdict.aborts, {}, &traces::Abort::at_us)->host;
  }
  if (compared) {
    result.checkpoints = std::move(counted.checkpoints);
  }
  if (trace && (compared || verdict.outcome != traces::Outcome::holds)) {
    result.trace = traces::to_text(trace());
  }
  return result;
}

void add(Swept& to, Swept more) {
  to.events += more.events;
  to.faults += more.faults;
  traces::add(to.blind_spots, more.blind_spots);
  for (Finding& finding : more.findings) {
    if (std::ranges::count(to.findings, finding.cause, &Finding::cause) == 0) {
      to.found_by = to.found_by.empty() ? finding.found_by : to.found_by;
      to.findings.push_back(std::move(finding));
    }
  }
}

Swept sweep_seeds(fuzz::Subject subject, const SweepOptions& options, const OnRun& on_run) {
  Swept swept;
  std::map<fuzz::Cause, Finding> findings;
  bool goes_on = true;
  const auto take = [&](const fuzz::Done& done) {
    std::vector<fuzz::Failure> failures = failures_of(done);
    // After Ctrl-C, seeds before this one may be missing. What has failed counts all the same.
    if (!goes_on || (done.first.task.seed != options.first + swept.seeds && failures.empty())) {
      return;
    }
    goes_on = on_run(done, failures);
    ++swept.seeds;
    count_run(swept, done.first.result.value_or(fuzz::Result()));
    for (const fuzz::Failure& failure : failures) {
      count_failure(findings[failure.cause], failure, done.first);
    }
  };
  const auto go_on = [&] {
    if (options.progress) {
      options.progress(swept.seeds);
    }
    return goes_on && !(options.interrupted && options.interrupted());
  };
  const auto twice = [&](std::uint64_t seed) {
    return fuzz::chosen_for_repeat(0, seed, options.repeat_percent);
  };
  const fuzz::PoolOptions pool{
      options.jobs == 0 ? terminal::processors() : options.jobs,
      options.hang_after_us == 0 ? options.hang_after_s * 1'000'000 : options.hang_after_us,
      terminal::processor_us};
  fuzz::Runs(std::move(subject), pool, terminal::monotonic_us)
      .sweep(options.first, options.last, twice, take, go_on);
  for (auto& [cause, finding] : findings) {
    swept.findings.push_back(std::move(finding));
  }
  return swept;
}

}  // namespace commands
