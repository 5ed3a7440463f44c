// The queue of runs: recipes go in, and their results come out in the same order, whatever the
// number of jobs. It makes the second run of a task that is compared, and ends at Ctrl-C.
// processes/workers.h deals with workers that hang or are killed.
#pragma once

#include <map>

#include "properties/engine/processes/interrupt.h"
#include "properties/engine/processes/machine.h"
#include "properties/engine/processes/workers.h"
#include "properties/engine/runs/seed_job.h"
#include "properties/engine/runs/system.h"

namespace runs {

class Queue {
 public:
  struct Options {
    std::size_t jobs = 0;            // at the same time; 0: one per processor
    std::int64_t hang_after_us = 0;  // 0: hang_limit()
    // False: each result comes as soon as it is there, so that a slow run holds up no other.
    bool keeps_order = true;
    Repeats repeats = {};
    std::function<bool()> interrupted = terminal::interrupted;  // may be empty
    std::function<std::int64_t()> clock = terminal::monotonic_us;
    std::function<std::int64_t(pid_t)> processor_us = terminal::processor_us;
  };
  // Null: there is no recipe now. It is asked again after the next result.
  using Next = std::function<std::optional<Recipe>()>;
  // False ends the queue.
  using Take = std::function<bool(Run&)>;

  // Ownership: `system` outlives it.
  Queue(const System& system, Options options);
  ~Queue() = default;
  Queue(const Queue&) = delete;
  Queue& operator=(const Queue&) = delete;

  // Returns true when `next` has no recipe and no run is under way. Otherwise `take`, `go_on` or an
  // interrupt has ended it, and its workers are killed. `go_on` is called several times a second,
  // and may be empty. Errors: std::runtime_error if the system cannot start a process.
  bool run(const Next& next, const Take& take, const std::function<bool()>& go_on = {});
  // After that: the runs that have ended and were not taken, in their order. Some may lack their
  // second run.
  std::vector<Run> leftovers();

 private:
  struct Slot {
    Run run;
    bool has_ended = false;  // its first run
    bool is_due = false;     // also its second one, if it has one
  };

  void start(std::uint64_t number, Job job);
  void start_recipes(const Next& next);
  Job job_of(const Recipe& recipe);
  void note_end(EndedJob job);
  bool hand_over(const Take& take);

  const System& system_;
  const Options options_;
  SeedJobs seed_jobs_;
  std::map<std::uint64_t, Slot> slots_;     // by Run::number, until they are taken
  std::map<JobId, std::uint64_t> numbers_;  // of the jobs that are under way
  std::uint64_t next_number_ = 0;
  Workers workers_;  // the last member, so that they end before their snapshots
};

// A queue for a single recipe. Null: the user has interrupted it (RunHow::heeds_interrupts).
std::optional<Run> run_one(const runs::System& system, Replay replay);

}  // namespace runs
