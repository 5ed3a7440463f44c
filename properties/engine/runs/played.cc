#include "properties/engine/runs/played.h"

#include <algorithm>

#include "properties/engine/trace/writer.h"

namespace runs {

fuzz::Result result_of(const traces::Verdict& verdict, Counted counted, bool is_compared,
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
  if (is_compared) {
    result.checkpoints = std::move(counted.checkpoints);
  }
  if (trace && (is_compared || verdict.outcome != traces::Outcome::holds)) {
    result.trace = traces::to_text(trace());
  }
  return result;
}

fuzz::Result result_of(const Played& played, bool is_compared) {
  fuzz::Result result =
      result_of(played.trace.verdict, played.counted, is_compared, [&] { return played.trace; });
  result.blind_spots = played.blind_spots;
  return result;
}

std::string to_text(const PlayedSeed& played) {
  return to_text(played.result) + (played.seen ? "\n" + to_text(*played.seen) : "");
}

std::optional<PlayedSeed> played_seed_from(const std::string& text, const fuzz::Task& task,
                                           const aim::Targets* targets) {
  const std::size_t end = text.find('\n');
  std::optional<fuzz::Result> result = fuzz::result_from_text(text.substr(0, end));
  if (!result) {
    return std::nullopt;
  }
  PlayedSeed played{.result = std::move(*result)};
  if (targets != nullptr && task.aimed && end != std::string::npos) {
    played.seen = aim::seen_from_text(text.substr(end + 1), targets->services.size(),
                                      task.aimed->faults.size());
  }
  return played;
}

}  // namespace runs
