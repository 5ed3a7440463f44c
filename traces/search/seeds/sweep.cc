#include "traces/search/seeds/sweep.h"

#include <algorithm>
#include <utility>

#include "traces/search/seeds/seeds.h"
#include "traces/search/seeds/tally.h"
#include "traces/writer.h"

namespace commands {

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
  to.undecided_runs += more.undecided_runs;
  traces::add(to.blind_spots, more.blind_spots);
  for (Finding& finding : more.findings) {
    if (std::ranges::count(to.findings, finding.cause, &Finding::cause) == 0) {
      to.found_by = to.found_by.empty() ? finding.found_by : to.found_by;
      to.findings.push_back(std::move(finding));
    }
  }
}

Swept sweep_seeds(fuzz::Subject subject, const SweepOptions& options, const OnRun& on_run) {
  runs::Queue queue(std::move(subject), search::queue_options_of(options));
  return search::sweep(queue, options, on_run);
}

}  // namespace commands
