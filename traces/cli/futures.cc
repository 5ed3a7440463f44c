#include "traces/cli/futures.h"

#include <algorithm>
#include <deque>
#include <memory>

#include "traces/cli/run_apart.h"

namespace cli {
namespace {

constexpr unsigned kFutureLimit_s = 30;  // of processor time, for one future

std::vector<std::int64_t> seconds_between(const FuturesOptions& options) {
  const std::int64_t span = std::max<std::int64_t>(0, options.until_s - options.from_s);
  const auto steps = std::min<std::int64_t>(static_cast<std::int64_t>(options.moments) - 1, span);
  std::vector<std::int64_t> seconds{options.from_s};
  for (std::int64_t step = 1; step <= steps; ++step) {
    seconds.push_back(options.from_s + span * step / steps);
  }
  return seconds;
}

struct Running {
  std::unique_ptr<RunApart> run;
  std::size_t moment = 0;
};

}  // namespace

std::vector<Moment> futures_of(const traces::Trace& trace, const FuturesOptions& options) {
  std::vector<Moment> moments;
  for (const std::int64_t second : seconds_between(options)) {
    moments.push_back({second, 0, 0});
  }
  std::deque<Running> running;
  const auto finish_one = [&] {
    const std::optional<traces::Trace> result = running.front().run->wait();
    Moment& moment = moments[running.front().moment];
    running.pop_front();
    ++moment.tried;
    moment.failed += result && same_failure(result->verdict, trace.verdict) ? 1 : 0;
  };
  // All moments get their first future, then their second one, so that a stop leaves no gap.
  for (unsigned future = 1; future <= options.each; ++future) {
    for (std::size_t i = 0; i < moments.size() && !(options.stop && options.stop()); ++i) {
      if (running.size() >= options.jobs) {
        finish_one();
      }
      const bool safety = trace.verdict.outcome == traces::Outcome::safety_violated;
      const ApartOptions apart{.stop_when_unsafe = safety,
                               .limit_s = kFutureLimit_s,
                               .turn_at_s = moments[i].at_s,
                               .future = future};
      running.push_back({std::make_unique<RunApart>(trace, apart), i});
    }
  }
  while (!running.empty()) {
    finish_one();
  }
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

}  // namespace cli
