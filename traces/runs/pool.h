// Released: runs a limited number of workers at the same time. It adapts to processes/workers.h.
#pragma once

#include <functional>
#include <list>
#include <memory>
#include <optional>
#include <vector>

#include "traces/runs/ending.h"
#include "traces/runs/processes/hang_watch.h"
#include "traces/runs/processes/output.h"
#include "traces/runs/worker.h"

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
  Pool(Subject subject, const PoolOptions& options, Clock clock);
  // Kills all workers.
  ~Pool();
  Pool(const Pool&) = delete;
  Pool& operator=(const Pool&) = delete;

  bool full() const;
  std::size_t running() const;

  // REQUIRES: !full(). Errors: std::runtime_error if the system cannot start a process.
  void start(const Task& task);
  // Returns the workers that have ended since the last call. Waits at most `timeout_ms` for one to
  // end. A signal ends the wait early.
  std::vector<Ending> wait(int timeout_ms);
  void stop();

 private:
  struct Running;

  const std::unique_ptr<Running> running_;
};

}  // namespace fuzz
