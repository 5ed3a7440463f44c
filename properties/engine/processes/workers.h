// The one place that keeps several runs under way, each in a worker (worker_process.h). A single
// thread collects their answers and notices when one ends or hangs. So an abort, a sanitizer's
// report, an uncaught exception, a stack overflow or a hang ends only that run.
//
// Decisions:
// - A fork for each run costs almost nothing, and no run can affect the next one.
// - A SIGKILL comes from outside, mostly from a kernel that is short of memory, and says nothing
//   about the run. So such a job is done once more, with a note on standard error.
#pragma once

#include <cstdint>
#include <functional>
#include <list>
#include <optional>
#include <string>
#include <vector>

#include "properties/engine/processes/hang_limit.h"
#include "properties/engine/processes/hang_watch.h"
#include "properties/engine/processes/output.h"
#include "properties/engine/processes/worker_process.h"

namespace runs {

using JobId = std::uint64_t;

struct EndedJob {
  JobId id = 0;
  std::optional<std::string> answer = {};
  bool has_hung = false;
  int status = 0;                // of waitpid(2)
  std::string diagnostics = {};  // what it has printed, shortened in the middle
  std::int64_t wall_us = 0;
};

class Workers {
 public:
  struct Options {
    std::size_t jobs = 1;  // at the same time
    std::function<std::int64_t()> clock_us = watch_clock_us;
    // The processor time that a worker has taken. Empty: the system is asked.
    std::function<std::int64_t(pid_t)> processor_us = {};
  };

  explicit Workers(Options options) : options_(std::move(options)) {}
  ~Workers() { stop(); }
  Workers(const Workers&) = delete;
  Workers& operator=(const Workers&) = delete;

  bool is_full() const { return running_.size() >= options_.jobs; }
  std::size_t running() const { return running_.size(); }

  // REQUIRES: !is_full(). Errors: std::runtime_error if the system cannot start a process.
  JobId start(Job job);
  // Returns the jobs that have ended since the last call. Waits at most `timeout_ms` for one to
  // end. A signal ends the wait early.
  std::vector<EndedJob> wait(int timeout_ms = 100);
  // Kills that worker, if it still runs, or all of them.
  void cancel(JobId id);
  void stop();

 private:
  struct Running {
    JobId id = 0;
    Job job;
    bool is_second_try = false;
    WorkerProcess process = {};
    std::int64_t started_us = 0;
    std::optional<traces::HangWatch> watch = {};
    std::string received = {};  // the part of the length and the text that has arrived
    fuzz::Output output = {};
    bool is_silent = false;  // the worker has closed the pipe for its answer
    bool has_hung = false;

    void read_pipes();
    std::optional<std::string> answer() const;  // null: it has not arrived completely
  };

  void launch(Running running);
  void listen(int timeout_ms);
  // Reaps the worker if it has answered, died or hung.
  std::optional<EndedJob> try_to_end(Running& running) const;

  const Options options_;
  std::list<Running> running_;
  JobId next_id_ = 0;
};

// Does one job, and waits for its answer. Null: its worker has died or hung, or `gives_up`, which
// may be empty, has returned true.
std::optional<std::string> answer_to(Job job, const std::function<bool()>& gives_up = {});

}  // namespace runs
