#include "traces/search/aimed/rounds.h"

#include <utility>

#include "simnet/digest.h"
#include "simnet/random.h"

namespace fuzz {

AimedRounds::AimedRounds(const Aiming& aiming, const ScheduleOptions& schedule, Campaign& campaign)
    : aiming_(aiming),
      campaign_(campaign),
      search_(aiming.scenes, {.shard = schedule.shard,
                              .shards = schedule.shards,
                              .first_seed = aiming.is_beside_seeds ? schedule.seed_base : 1}) {}

void AimedRounds::begin_round() {
  round_.clear();
  waiting_.clear();
  for (aim::Planned& run : search_.next_round()) {
    const aim::Targets& targets = aiming_.scenes[run.scene];
    const Point label{
        .at_ms = targets.from.count(),
        .future =
            simnet::StreamKey(simnet::hash_bytes(to_json(run.plan).dump())).at(planned_++) | 1U};
    const std::size_t index = round_.size();
    const std::size_t faults = run.plan.faults.size();
    const Task& task = round_.emplace_back(Task{.scenario = targets.scenario,
                                                .seed = run.seed,
                                                .branch = {label},
                                                .aimed = std::move(run.plan),
                                                .scene = run.scene});
    const std::string seen = campaign_.seen_in_aimed_run(task);
    if (aim::seen_from_text(seen, targets.services.size(), faults)) {
      seen_[index] = seen;
      skipped_.emplace(task.scenario, task.seed);
    } else {
      waiting_.push_back(index);
    }
  }
  is_over_ = round_.empty();
}

std::optional<Task> AimedRounds::next() {
  while (!is_over_ && seen_.size() == round_.size()) {
    end_round();
    begin_round();
  }
  if (waiting_.empty()) {
    return std::nullopt;
  }
  const std::size_t index = waiting_.front();
  waiting_.pop_front();
  return round_[index];
}

void AimedRounds::take(const Done& done) {
  const Task& task = done.first.task;
  const std::string seen = done.first.result ? done.first.result->more : "";
  for (std::size_t i = 0; i < round_.size(); ++i) {
    if (round_[i].seed == task.seed && round_[i].branch == task.branch) {
      seen_[i] = seen;
    }
  }
  if (done.complete()) {
    campaign_.add_aimed_run(task, seen);
  }
}

void AimedRounds::end_round() {
  for (const auto& [index, seen] : std::exchange(seen_, {})) {
    search_.learn(index, seen);
  }
}

aim::Coverage AimedRounds::finish() {
  end_round();
  return search_.coverage();
}

}  // namespace fuzz
