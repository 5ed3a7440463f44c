// A worker is a process that does one job. It is a fork of this process, or this program started
// again, so that addresses differ. It dies with its parent, ignores Ctrl-C and writes no core file.
// It sends its answer as 8 bytes with the length and then the text.
//
// Limit: a worker ends with `_exit`, so memory leaks are not reported. `tests/matrix` reports them.
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

namespace runs {

struct Job {
  std::function<std::string()> work;  // in the worker; it returns the answer
  // Called in this process before each fork, which inherits what it does. May be empty.
  std::function<void()> prepare = {};
  // True: it inherits only its pipes, and what it prints is kept as diagnostics. False: it has the
  // descriptors of this process, on which the callbacks of a trial may rely.
  bool is_isolated = false;
  bool changes_memory_layout = false;  // of the fork (heap.h)
  // Not empty: these arguments start this program again, in place of `work`. It must then call
  // serve_request(), which gets `request`. REQUIRES: is_isolated.
  std::vector<std::string> program = {};
  std::string request = {};
  std::int64_t hang_after_us = 0;  // 0: hang_limit()
};

// As the parent sees it. The reading ends of both pipes are non-blocking.
struct WorkerProcess {
  pid_t pid = -1;
  int answer = -1;
  int output = -1;  // standard output and standard error of an isolated job
};

// Does not call Job::prepare. Errors: std::runtime_error if the system cannot provide a process or
// a pipe.
WorkerProcess start_worker_process(const Job& job);

// In a worker: sends what `work` returns, and ends the process. An exception ends it too, so that
// it cannot unwind into code that only the parent should run.
[[noreturn]] void answer_and_exit(const std::function<std::string()>& work) noexcept;

// The body of a process that Job::program has started.
[[noreturn]] void serve_request(const std::function<std::string(const std::string& request)>& work);

}  // namespace runs
