#include "properties/engine/runs/queue.h"

#include "properties/engine/runs/replay_job.h"

namespace runs {
namespace {

Workers::Options options_of_workers(const Queue::Options& options) {
  return {.jobs = options.jobs == 0 ? terminal::processors() : options.jobs,
          .clock_us = options.clock,
          .processor_us = options.processor_us};
}

}  // namespace

Queue::Queue(const System& system, Options options)
    : system_(system),
      options_(std::move(options)),
      seed_jobs_(system, options_.repeats),
      workers_(options_of_workers(options_)) {}

bool Queue::run(const Next& next, const Take& take, const std::function<bool()>& go_on) {
  const auto goes_on = [&] {
    return (!go_on || go_on()) && !(options_.interrupted && options_.interrupted());
  };
  while (goes_on()) {
    start_recipes(next);
    if (workers_.running() == 0) {
      return true;
    }
    std::vector<EndedJob> ended = workers_.wait();
    if (!goes_on()) {
      break;  // a signal may have ended them as well
    }
    for (EndedJob& job : ended) {
      note_end(std::move(job));
    }
    if (!hand_over(take)) {
      break;
    }
  }
  workers_.stop();
  numbers_.clear();
  return false;
}

std::vector<Run> Queue::leftovers() {
  std::vector<Run> ended;
  for (auto& [number, slot] : std::exchange(slots_, {})) {
    if (slot.has_ended) {
      ended.push_back(std::move(slot.run));
    }
  }
  return ended;
}

void Queue::start(std::uint64_t number, Job job) {
  job.hang_after_us = job.hang_after_us == 0 ? options_.hang_after_us : job.hang_after_us;
  numbers_.emplace(workers_.start(std::move(job)), number);
}

void Queue::start_recipes(const Next& next) {
  while (!workers_.is_full()) {
    std::optional<Recipe> recipe = next();
    if (!recipe) {
      return;
    }
    Run& run = slots_[next_number_].run;
    run.number = next_number_++;
    run.recipe = std::move(*recipe);
    start(run.number, job_of(run.recipe));
  }
}

Job Queue::job_of(const Recipe& recipe) {
  if (const auto* const task = std::get_if<fuzz::Task>(&recipe)) {
    return seed_jobs_.job_for(*task);
  }
  if (const auto* const replay = std::get_if<Replay>(&recipe)) {
    return job_for(system_, *replay);
  }
  return job_for(std::get<Batch>(recipe));
}

// The second run of a task takes the place of its first, so it starts before any new recipe.
void Queue::note_end(EndedJob job) {
  Slot& slot = slots_.at(numbers_.extract(job.id).mapped());
  Run& run = slot.run;
  const auto* const task = std::get_if<fuzz::Task>(&run.recipe);
  if (task == nullptr) {
    read_answer(system_, std::move(job), run);
    slot.has_ended = slot.is_due = true;
    return;
  }
  fuzz::Task second = *task;
  second.second = true;
  if (std::exchange(slot.has_ended, true)) {
    run.done.second = seed_jobs_.read_answer(second, std::move(job)).ending;
  } else {
    SeedJobs::Answer answer = seed_jobs_.read_answer(*task, std::move(job));
    run.done.first = std::move(answer.ending);
    run.seen = std::move(answer.seen);
  }
  slot.is_due = run.done.complete();
  if (!slot.is_due) {
    start(run.number, seed_jobs_.job_for(second));
  }
}

bool Queue::hand_over(const Take& take) {
  for (auto slot = slots_.begin(); slot != slots_.end();) {
    if (slot->second.is_due) {
      if (!take(slots_.extract(slot++).mapped().run)) {
        return false;
      }
    } else if (options_.keeps_order) {
      break;
    } else {
      ++slot;
    }
  }
  return true;
}

std::optional<Run> run_one(const runs::System& system, Replay replay) {
  Queue queue(
      system,
      {.jobs = 1, .interrupted = replay.how.heeds_interrupts ? terminal::interrupted : nullptr});
  std::optional<Recipe> recipe = std::move(replay);
  std::optional<Run> made;
  queue.run([&] { return std::exchange(recipe, std::nullopt); },
            [&](Run& run) {
              made = std::move(run);
              return true;
            });
  return made;
}

}  // namespace runs
