// Runs several branches of one prefix for the price of one prefix (Task::forks). The run begins
// with the faults of all of them. At their point it forks once for each, and the fork withdraws the
// faults of the others.
//
// A fork only tells whether its branch fails and what it has reached. The campaign then runs a
// failing branch from the start, so no finding depends on fork().
#pragma once

#include <cstddef>
#include <functional>
#include <optional>
#include <vector>

#include "traces/channel.h"
#include "traces/fuzz/task.h"
#include "traces/live_run.h"

namespace fuzz {

class Forks {
 public:
  using PlanOf = std::function<faults::Plan(const Branch&)>;

  // REQUIRES: called in a worker; the task has forks; `task` and `coverage` outlive this.
  Forks(const Task& task, const PlanOf& plan_of, const Coverage& coverage);

  const faults::Plan& plan() const { return plan_; }
  // Call it before each event. At the point it returns only in the forks.
  void before_event(const traces::LiveRun& run, simnet::Time next);
  // Call it about every virtual second. Ends a fork that has failed or whose time is over.
  void check(const traces::LiveRun& run, bool has_failed);
  // Call it when the run has ended. Returns what the worker answers if it has not forked.
  Result finish(Result result);

 private:
  // Null in the fork.
  std::optional<Result> run_fork(const traces::LiveRun& run, std::size_t fork);
  [[noreturn]] void send(Result result);

  const Task& task_;
  const Coverage& coverage_;
  faults::Plan plan_;
  std::vector<std::optional<std::size_t>> owners_;  // of each fault; null: it is of the prefix
  std::optional<traces::Channel> parent_;           // only in a fork
  std::uint64_t events_before_ = 0;
};

}  // namespace fuzz
