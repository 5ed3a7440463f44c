// Released: makes runs in a pool of processes, some of them twice, and hands over what came of
// each. Runs adapts to queue.h.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "traces/fuzz/finding.h"
#include "traces/runs/pool.h"

namespace fuzz {

struct Done {
  Ending first;
  std::optional<Ending> second;  // of a run that was made twice (Task::compared)

  // False: everything was ended before the second run was.
  bool complete() const { return !first.task.compared || !first.result || second; }
};

// What went wrong in the first run, then in the second, or that they differ.
std::vector<Failure> failures_of(const Done& done);

class Runs {
 public:
  Runs(Subject subject, const PoolOptions& options, Clock clock)
      : subject_(std::move(subject)), options_(options), clock_(std::move(clock)) {}

  // Makes a run for each task of `next`, until that returns null. Runs end in any order. `go_on` is
  // called several times a second; false kills the runs that are under way. Errors:
  // std::runtime_error if the system cannot start a process.
  void make(const std::function<std::optional<Task>()>& next, const std::function<void(Done)>& take,
            const std::function<bool()>& go_on);
  // The same for the seeds from `first` to `last`, which `take` gets in this order. When the runs
  // are killed, some may be missing in between. A seed for which `twice` is true runs twice.
  void sweep(std::uint64_t first, std::uint64_t last,
             const std::function<bool(std::uint64_t)>& twice,
             const std::function<void(const Done&)>& take, const std::function<bool()>& go_on);

 private:
  const Subject subject_;
  const PoolOptions options_;
  const Clock clock_;
};

}  // namespace fuzz
