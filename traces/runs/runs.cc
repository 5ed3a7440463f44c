#include "traces/runs/runs.h"

namespace fuzz {
namespace {

constexpr int kPatience_ms = 100;

}  // namespace

std::vector<Failure> failures_of(const Done& done) {
  std::vector<Failure> failures;
  const auto add = [&](std::optional<Failure> failure) {
    if (failure) {
      failures.push_back(std::move(*failure));
    }
  };
  add(failure_of(done.first));
  if (done.second) {
    add(done.second->result ? difference(*done.first.result, *done.second->result)
                            : failure_of(*done.second));
  }
  return failures;
}

void Runs::make(const std::function<std::optional<Task>()>& next,
                const std::function<void(Done)>& take, const std::function<bool()>& go_on) {
  more_ = true;
  while (go_on()) {
    start(next);
    if (pool_.running() == 0) {
      return;
    }
    std::vector<Ending> endings = pool_.wait(kPatience_ms);
    if (!go_on()) {
      break;  // a signal may have ended them as well
    }
    for (Ending& ending : endings) {
      end(std::move(ending), take);
    }
  }
  pool_.stop();
  for (auto& [key, first] : firsts_) {
    take({std::move(first), std::nullopt});
  }
  firsts_.clear();
}

void Runs::sweep(std::uint64_t first, std::uint64_t last,
                 const std::function<bool(std::uint64_t)>& twice,
                 const std::function<void(const Done&)>& take, const std::function<bool()>& go_on) {
  std::uint64_t started = 0;
  std::uint64_t due = first;
  std::map<std::uint64_t, Done> waiting;
  const auto next = [&] {
    const std::uint64_t seed = first + started;
    return started++ > last - first ? std::nullopt : std::optional(Task{0, seed, twice(seed)});
  };
  const auto sort_in = [&](Done done) {
    if (done.complete()) {
      waiting.emplace(done.first.task.seed, std::move(done));
    }
    while (waiting.contains(due)) {
      take(waiting.extract(due++).mapped());
    }
  };
  make(next, sort_in, go_on);
  for (const auto& [seed, done] : waiting) {
    take(done);
  }
}

void Runs::start(const std::function<std::optional<Task>()>& next) {
  while (!pool_.full()) {
    if (!seconds_.empty()) {
      pool_.start(seconds_.back());
      seconds_.pop_back();
      continue;
    }
    const std::optional<Task> task = more_ ? next() : std::nullopt;
    more_ = task.has_value();
    if (!more_) {
      return;
    }
    pool_.start(*task);
  }
}

void Runs::end(Ending ending, const std::function<void(Done)>& take) {
  const std::tuple key(ending.task.scenario, ending.task.seed, branch_text(ending.task.branch));
  if (ending.task.second) {
    Ending first = std::move(firsts_.extract(key).mapped());
    take({std::move(first), std::move(ending)});
  } else if (ending.task.compared && ending.result) {
    Task second = ending.task;
    second.second = true;
    seconds_.push_back(second);
    firsts_.emplace(key, std::move(ending));
  } else {
    take({std::move(ending), std::nullopt});
  }
}

}  // namespace fuzz
