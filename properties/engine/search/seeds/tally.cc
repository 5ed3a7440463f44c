#include "properties/engine/search/seeds/tally.h"

#include <algorithm>

namespace search {
namespace {

void count_run(Swept& swept, std::uint64_t seed, const fuzz::Result& result) {
  swept.events += result.events;
  if (swept.unchecked) {
    std::erase_if(*swept.unchecked,
                  [&](const std::string& it) { return !result.idle.contains(it); });
  } else {
    swept.unchecked = result.idle;
  }
  traces::add(swept.blind_spots, result.blind_spots);
  swept.undecided_runs +=
      has_kind(result.blind_spots, traces::BlindSpot::Kind::undecided_rows) ? 1 : 0;
  for (const auto& [probe, times] : result.probes) {
    ++swept.reached[probe];
    swept.hits[probe] += times;
  }
  for (const std::string& property : result.violated) {
    ++swept.violated.try_emplace(property, Violated{.first = seed}).first->second.seeds;
  }
  for (const auto& [kind, times] : result.faults) {
    swept.faults += times;
  }
}

void count_failure(Finding& finding, const fuzz::Failure& failure, const fuzz::Ending& run) {
  if (finding.seeds++ == 0) {
    finding = {.cause = failure.cause,
               .message = failure.message,
               .seeds = 1,
               .first = run.task.seed,
               .traces = {}};
  }
  if (run.result && run.result->outcome != traces::Outcome::holds &&
      finding.traces.size() < kTracesMax) {
    finding.traces.push_back(run.result->trace);
  }
}

}  // namespace

void Tally::add(const fuzz::Done& run, const std::vector<fuzz::Failure>& failures) {
  ++runs_;
  const auto differs = [](const fuzz::Failure& it) {
    return it.cause.kind == fuzz::Kind::non_determinism;
  };
  swept_.repeated +=
      run.second && run.second->result && std::ranges::none_of(failures, differs) ? 1 : 0;
  if (run.first.result) {
    count_run(swept_, run.first.task.seed, *run.first.result);
  }
  for (const fuzz::Failure& failure : failures) {
    count_failure(findings_[failure.cause], failure, run.first);
  }
}

Swept Tally::swept() const {
  Swept swept = swept_;
  for (const auto& [cause, finding] : findings_) {
    swept.findings.push_back(finding);
  }
  return swept;
}

runs::Queue::Options queue_options_of(const SweepOptions& options) {
  return {.jobs = options.jobs,
          .hang_after_us =
              options.hang_after_us == 0 ? options.hang_after_s * 1'000'000 : options.hang_after_us,
          .repeats = {.begin_at_second_0 = options.repeat_percent == 100},
          .interrupted = options.interrupted};
}

void run_keeping_failures(Search& search, runs::Queue& queue, const Supervision& supervision) {
  bool goes_on = true;
  const auto on_run = [&](const runs::Run& made) { return goes_on = supervision.on_run(made); };
  run(search, queue, {.on_run = on_run, .go_on = supervision.go_on});
  for (const runs::Run& made : queue.leftovers()) {
    if (goes_on && made.done.complete() && !failures_of(made.done).empty()) {
      on_run(made);
    }
  }
}

}  // namespace search
