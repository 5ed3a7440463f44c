// The run of a fuzz::Task as the job of a worker, and what comes of it.
#pragma once

#include <functional>
#include <memory>
#include <set>

#include "properties/engine/processes/workers.h"
#include "properties/engine/runs/system.h"

namespace runs {

// How the second run of a task differs from its first, so that non-determinism shows.
struct Repeats {
  // False: only the first repeat of each start-up begins at second 0, which checks that snapshot.
  bool begin_at_second_0 = false;
  // In a new process of Description::worker_command, which has other addresses. Otherwise, and if
  // there is no such command, in a fork with a changed heap.
  bool restart_program = false;
};

class SeedJobs {
 public:
  // Ownership: `system` outlives this object, and that outlives its jobs.
  SeedJobs(const System& system, Repeats repeats) : system_(system), repeats_(repeats) {}

  Job job_for(const fuzz::Task& task);
  struct Answer {
    fuzz::Ending ending;
    std::optional<aim::Seen> seen;
  };
  Answer read_answer(const fuzz::Task& task, EndedJob job) const;

 private:
  void prepare(const fuzz::Task& task);

  const System& system_;
  const Repeats repeats_;
  std::set<std::uint64_t> checked_start_ups_;
  bool from_second_0_ = false;  // of the worker that is forked next
  std::shared_ptr<void> lease_;
};

// `result`: what the job has answered, if anything.
fuzz::Ending ending_of(const fuzz::Task& task, std::optional<fuzz::Result> result, EndedJob job);

// The body of a process of Description::worker_command. It reads a task from standard input, plays
// it with the system that has these scenarios (Scenario::content), answers, and ends.
using SystemOfContents =
    std::function<std::shared_ptr<const System>(const std::vector<std::string>& scenarios)>;
[[noreturn]] void serve_task(const SystemOfContents& system_of);

}  // namespace runs
