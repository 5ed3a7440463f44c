// Runs a limited number of workers at the same time. A single thread collects their answers and
// notices when one ends or hangs.
//
// Each run is a fork of the campaign's process, which has one thread and has read the scenarios. So
// an abort, a sanitizer's report, an uncaught exception, a stack overflow or a hang ends only that
// run. A worker inherits only its pipes, is killed when its parent dies, and writes no core file.
// It sends its result as 8 bytes with the length and a JSON text. The first 4 KiB and the last 12
// KiB of its output are kept.
//
// Decisions:
// - A fork for each run costs almost nothing, and no run can affect the next one.
// - A SIGKILL comes from outside, mostly from a kernel that is short of memory, and says nothing
//   about the run. So such a run is made once more, with a note on standard error.
//
// Limits:
// - Workers end with `_exit`, so memory leaks are not reported. `tests/matrix` reports them.
#pragma once

#include <functional>
#include <list>
#include <optional>
#include <vector>

#include "traces/fuzz/ending.h"
#include "traces/fuzz/output.h"
#include "traces/fuzz/worker.h"
#include "traces/hang_watch.h"

namespace fuzz {

// Returns the microseconds of a clock that never goes back.
using Clock = std::function<std::int64_t()>;

struct PoolOptions {
  std::size_t jobs = 1;
  std::int64_t hang_after_us = 60'000'000;  // of processor time (traces/runs/processes/hang_watch.h)
  // The processor time that a worker has taken. Empty: the system is asked.
  std::function<std::int64_t(pid_t)> processor_us = {};
};

class Pool {
 public:
  Pool(Subject subject, const PoolOptions& options, Clock clock)
      : subject_(std::move(subject)), options_(options), clock_(std::move(clock)) {}
  // Kills all workers.
  ~Pool() { stop(); }
  Pool(const Pool&) = delete;
  Pool& operator=(const Pool&) = delete;

  bool full() const { return running_.size() >= options_.jobs; }
  std::size_t running() const { return running_.size(); }
  // REQUIRES: !full(). Errors: std::runtime_error if the system cannot start a process.
  void start(const Task& task);
  // Returns the workers that have ended since the last call. Waits at most `timeout_ms` for one to
  // end. A signal ends the wait early.
  std::vector<Ending> wait(int timeout_ms);
  void stop();

 private:
  struct Running {
    Task task;
    Worker worker;
    std::int64_t started_us = 0;
    std::optional<traces::HangWatch> watch;
    std::string answer;  // the part of the length and the text that has arrived
    Output output;
    bool silent = false;  // the worker has closed the pipe for its answer
    bool killed = false;  // the pool killed the worker because it hung
    bool is_second_try = false;
  };

  void listen(int timeout_ms);
  static void read_answer(Running& running);
  static void read_output(Running& running);
  // The text of the answer. Null: it has not arrived completely.
  static std::optional<std::string> answer_of(const Running& running);
  bool over(Running& running, int& status);
  Ending ending(Running& running, int status);

  const Subject subject_;
  const PoolOptions options_;
  const Clock clock_;
  std::list<Running> running_;
};

}  // namespace fuzz
