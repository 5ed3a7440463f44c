#include "traces/runs/runs.h"

#include "traces/runs/queue.h"

namespace fuzz {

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
  runs::Queue::Options options = runs::options_from(options_, clock_);
  options.keeps_order = false;
  runs::Queue queue(subject_, options);
  bool has_more = true;
  const auto next_recipe = [&]() -> std::optional<runs::Recipe> {
    const std::optional<Task> task = has_more ? next() : std::nullopt;
    has_more = task.has_value();
    return task;
  };
  const auto take_run = [&](runs::Run& run) {
    take(std::move(run.done));
    return true;
  };
  queue.run(next_recipe, take_run, go_on);
  for (runs::Run& run : queue.leftovers()) {
    take_run(run);
  }
}

void Runs::sweep(std::uint64_t first, std::uint64_t last,
                 const std::function<bool(std::uint64_t)>& twice,
                 const std::function<void(const Done&)>& take, const std::function<bool()>& go_on) {
  runs::Queue queue(subject_, runs::options_from(options_, clock_));
  std::uint64_t started = 0;
  const auto next = [&]() -> std::optional<runs::Recipe> {
    if (started > last - first) {
      return std::nullopt;
    }
    const std::uint64_t seed = first + started++;
    return Task{0, seed, twice(seed)};
  };
  const auto take_run = [&](const runs::Run& run) {
    take(run.done);
    return true;
  };
  queue.run(next, take_run, go_on);
  for (const runs::Run& run : queue.leftovers()) {
    if (run.done.complete()) {
      take(run.done);
    }
  }
}

}  // namespace fuzz
