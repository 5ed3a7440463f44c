#include "properties/engine/search/aimed/rounds.h"

#include <algorithm>
#include <utility>

#include "properties/engine/search/seeds/schedule.h"
#include "simnet/digest.h"
#include "simnet/random.h"

namespace fuzz {

AimedRounds::AimedRounds(const Aiming& aiming, Options options)
    : aiming_(aiming), options_(std::move(options)), planner_(aiming.scenes, options_.share) {}

void AimedRounds::begin_round() {
  round_.clear();
  complete_.clear();
  learned_ = 0;
  for (aim::Planned& run : planner_.next_round()) {
    const aim::Targets& targets = aiming_.scenes[run.scene];
    // It tells the run from others of its seed.
    const Point label{
        .at_ms = targets.from.count(),
        .future =
            simnet::StreamKey(simnet::hash_bytes(to_json(run.plan).dump())).at(planned_++) | 1U};
    const std::size_t index = round_.size();
    const std::size_t faults = run.plan.faults.size();
    const Task& task = round_.emplace_back(
        Task{.scenario = targets.scenario,
             .seed = run.seed,
             .compared = chosen_for_repeat(0, planned_, options_.repeat_percent),
             .branch = {label},
             .aimed = std::move(run.plan),
             .scene = run.scene,
             .aimed_until_ms = run.until_ms});
    std::optional<aim::Seen> seen =
        options_.recall
            ? aim::seen_from_text(options_.recall(task), targets.services.size(), faults)
            : std::nullopt;
    if (seen) {
      ended_[index] = std::move(seen);
      skipped_.emplace(task.scenario, task.seed);
    } else {
      waiting_.push_back(index);
    }
  }
  is_over_ = round_.empty();
  learn_in_order();
}

std::optional<Task> AimedRounds::next_task() {
  while (!is_over_ && learned_ == round_.size()) {
    begin_round();
  }
  if (waiting_.empty()) {
    return std::nullopt;
  }
  const std::size_t index = waiting_.front();
  waiting_.pop_front();
  return round_[index];
}

std::size_t AimedRounds::index_of(const Task& task) const {
  const auto found = std::ranges::find_if(
      round_, [&](const Task& it) { return it.seed == task.seed && it.branch == task.branch; });
  return static_cast<std::size_t>(found - round_.begin());
}

bool AimedRounds::learn(const runs::Run& run) {
  const std::optional<Result>& result = run.done.first.result;
  const std::size_t index = index_of(run.done.first.task);
  if (run.done.complete()) {
    complete_.insert(index);
  }
  std::optional<aim::Seen>& seen = ended_[index] = run.seen;
  if (seen && result && traces::is_unevaluated(result->blind_spots)) {  // it has tried nothing
    std::ranges::fill(seen->outcomes, faults::Outcome::never_struck);
  }
  learn_in_order();
  return true;
}

void AimedRounds::learn_in_order() {
  for (; ended_.contains(learned_); ++learned_) {
    teach(learned_, std::move(ended_.extract(learned_).mapped()));
  }
}

void AimedRounds::teach(std::size_t index, std::optional<aim::Seen> seen) {
  const std::optional<aim::Seen> instructive = planner_.learn(index, std::move(seen));
  if (options_.remember && complete_.contains(index)) {
    options_.remember(round_[index], instructive ? to_text(*instructive) : "");
  }
}

aim::Coverage AimedRounds::finish() {
  for (const auto& [index, seen] : std::exchange(ended_, {})) {
    teach(index, seen);
  }
  return planner_.coverage();
}

}  // namespace fuzz
