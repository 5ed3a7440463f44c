#include "traces/causes/futures.h"

#include <algorithm>
#include <memory>

#include "properties/engine/runs/queue.h"
#include "traces/terminal/progress.h"

namespace commands {

std::vector<Moment> futures_of(const runs::System& system, const traces::Trace& trace,
                               std::int64_t count, const Search& search) {
  constexpr unsigned kFutures = 8;  // of one moment
  const std::int64_t last_s = trace.verdict.at_us / 1'000'000;
  // A start-up that seeds share has no other futures.
  const std::int64_t start_up_ms =
      trace.scenario.value(faults::Json::json_pointer("/boot/until_ms"), std::int64_t{0});
  const std::int64_t first_s = (start_up_ms + 999) / 1000;
  std::vector<Moment> moments{{first_s, 0, 0}};
  for (std::int64_t step = 1, steps = std::min(count - 1, last_s - first_s); step <= steps;
       ++step) {
    moments.push_back({first_s + (last_s - first_s) * step / steps, 0, 0});
  }
  terminal::ProgressLine line(false);
  // All moments get their first future, then their second one, so that a stop leaves no gap.
  const std::size_t all = kFutures * moments.size();
  Budget budget(search, trace);
  const auto next = [&]() -> std::optional<runs::Recipe> {
    const std::uint64_t i = budget.runs();
    if (i == all || budget.is_over()) {
      return std::nullopt;
    }
    budget.count(1);
    line.show(i, all, "other futures");
    const traces::RunHow how{
        .stop_when_unsafe = trace.verdict.outcome == traces::Outcome::safety_violated,
        .turn_at_s = moments[i % moments.size()].at_s,
        .future = i / moments.size() + 1};
    return runs::Replay{.trace = trace, .how = how};
  };
  const auto take = [&](const runs::Run& run) {
    Moment& moment = moments[run.number % moments.size()];
    ++moment.tried;
    moment.failed += run.trace && same_failure(run.trace->verdict, trace.verdict) ? 1 : 0;
    return true;
  };
  runs::Queue(system, {.jobs = budget.jobs()}).run(next, take);
  std::erase_if(moments, [](const Moment& moment) { return moment.tried == 0; });
  return moments;
}

std::optional<Turn> turn_of(const std::vector<Moment>& moments) {
  std::optional<Turn> turn;
  double most = 0.5;
  for (std::size_t i = 1; i < moments.size(); ++i) {
    const auto share = [](const Moment& moment) {
      return static_cast<double>(moment.failed) / moment.tried;
    };
    const double rise = share(moments[i]) - share(moments[i - 1]);
    if (rise >= most) {
      most = rise;
      turn = Turn{moments[i - 1].at_s, moments[i].at_s};
    }
  }
  return turn;
}

std::string sparkline(const std::vector<Moment>& moments) {
  constexpr const char* kBlocks[] = {"▁", "▂", "▃", "▄", "▅", "▆", "▇", "█"};
  std::string line;
  for (const Moment& moment : moments) {
    line += kBlocks[moment.failed * (std::size(kBlocks) - 1) / std::max(1U, moment.tried)];
  }
  return line;
}

}  // namespace commands
