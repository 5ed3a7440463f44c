#include "traces/explain/futures.h"

#include <algorithm>
#include <deque>
#include <memory>

#include "traces/terminal/progress.h"

namespace commands {

std::vector<Moment> futures_of(const System& system, const traces::Trace& trace, std::int64_t count,
                               const Search& search) {
  constexpr unsigned kFutures = 8;    // of one moment
  constexpr unsigned kLimit_s = 600;  // of processor time, for one future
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
  std::deque<std::pair<std::unique_ptr<traces::Apart>, Moment*>> running;
  const auto finish_until = [&](std::size_t left) {
    for (; running.size() > left; running.pop_front()) {
      const auto& [run, moment] = running.front();
      const std::string text = run->wait().value_or("");
      ++moment->tried;
      moment->failed +=
          !text.empty() && same_failure(system.parse(text).verdict, trace.verdict) ? 1 : 0;
    }
  };
  terminal::ProgressLine line(false);
  // All moments get their first future, then their second one, so that a stop leaves no gap.
  const std::size_t runs = kFutures * moments.size();
  Budget budget(search, trace);
  for (std::size_t i = 0; i < runs && !budget.is_over(); ++i) {
    budget.count(1);
    line.show(i, runs, "other futures");
    finish_until(budget.jobs() - 1);
    Moment& moment = moments[i % moments.size()];
    const traces::RunHow how{
        .stop_when_unsafe = trace.verdict.outcome == traces::Outcome::safety_violated,
        .turn_at_s = moment.at_s,
        .future = i / moments.size() + 1};
    running.emplace_back(std::make_unique<traces::Apart>(system.run_of(trace, how), kLimit_s),
                         &moment);
  }
  finish_until(0);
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
