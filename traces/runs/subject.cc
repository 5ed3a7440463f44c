#include "traces/runs/subject.h"

#include <set>
#include <utility>

#include "traces/runs/processes/workers.h"
#include "traces/writer.h"

namespace runs {
namespace {

// Decides where a worker begins, just before it is forked.
class Starts {
 public:
  Starts(std::shared_ptr<const System> system, bool repeats_from_second_0)
      : system_(std::move(system)), repeats_from_second_0_(repeats_from_second_0) {}

  // The first repeat of the seeds that share a start-up begins at second 0, which checks that
  // snapshot. One that was dropped is not made again for a branch, because branches jump between
  // start-ups.
  void prepare(const fuzz::Task& task) {
    const std::optional<std::uint64_t> start_up = system_->start_up_of(task.seed);
    from_second_0_ = start_up && task.second &&
                     (repeats_from_second_0_ || (!task.aimed && checked_.insert(*start_up).second));
    if ((task.aimed || task.branch.empty()) && task.forks.empty() && !task.second) {
      system_->prepare_seed(task.seed);
      if (task.aimed) {
        system_->prepare_aimed(task);
        has_prepared_aimed_ = true;
      }
    }
  }

  void finish() {
    if (std::exchange(has_prepared_aimed_, false)) {
      system_->end_aimed();
    }
  }

  fuzz::Result run(const fuzz::Task& task) const {
    PlayedSeed played = system_->play_seed(task, from_second_0_);
    if (played.seen) {
      played.result.more = to_text(*played.seen);
    }
    return played.result;
  }

 private:
  const std::shared_ptr<const System> system_;
  const bool repeats_from_second_0_;
  std::set<std::uint64_t> checked_;  // start-ups
  bool from_second_0_ = false;
  bool has_prepared_aimed_ = false;
};

// In another process, because drawing the recipe may be what has hung or crashed.
std::string trace_of_dead_run(const std::shared_ptr<const System>& system, const fuzz::Task& task,
                              const std::string& message) {
  const auto draw = [&] {
    traces::Trace trace = system->draw(task);
    trace.verdict.outcome = traces::Outcome::aborted;
    trace.verdict.message = traces::legible(message);
    trace.verdict.whole = false;
    return traces::to_text(trace);
  };
  return traces::Apart(draw, hang_limit().seconds()).wait().value_or("");
}

}  // namespace

fuzz::Subject subject_of(const std::shared_ptr<const System>& system, bool repeats_from_second_0) {
  const auto starts = std::make_shared<Starts>(system, repeats_from_second_0);
  return {.run = std::bind_front(&Starts::run, starts),
          .program = system->worker_command,
          .request = std::bind_front(&System::request_for, system),
          .forks = system->plays_forks,
          .trace_of_dead = std::bind_front(trace_of_dead_run, system),
          .prepare = std::bind_front(&Starts::prepare, starts),
          .aiming = system->aiming,
          .finish = std::bind_front(&Starts::finish, starts)};
}

std::optional<aim::Seen> seen_in(const fuzz::Subject& subject, const fuzz::Ending& ending) {
  const fuzz::Task& task = ending.task;
  if (!task.aimed || !ending.result || !subject.aiming) {
    return std::nullopt;
  }
  return aim::seen_from_text(ending.result->more,
                             subject.aiming->scenes.at(task.scene).services.size(),
                             task.aimed->faults.size());
}

}  // namespace runs
