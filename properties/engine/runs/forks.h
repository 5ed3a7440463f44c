// Runs several branches of one run for the price of one prefix (Task::forks). The run begins with
// the faults of all of them, and forks at each point. Fork and run then withdraw the faults that
// are not theirs.
//
// A fork only tells whether its branch fails and what it has reached. The campaign then runs a
// failing branch from the start, so no finding depends on fork().
#pragma once

#include <cstddef>
#include <functional>
#include <optional>
#include <vector>

#include "properties/engine/processes/channel.h"
#include "properties/engine/runs/task.h"
#include "properties/engine/trace/live_run.h"

namespace fuzz {

class Forks {
 public:
  using PlanOf = std::function<faults::Plan(const Branch&)>;

  // REQUIRES: called in a worker; the task has forks; `task` and `coverage` outlive this.
  Forks(const Task& task, const PlanOf& plan_of, Coverage& coverage);

  const faults::Plan& plan() const { return plan_; }
  // Call it before each event. At the last point it returns only in the fork.
  void before_event(const traces::LiveRun& run, simnet::Time next);
  // Call it about every virtual second. Ends a fork that has failed or whose time is over.
  void check(const traces::LiveRun& run, bool has_failed);
  // Call it when the run has ended. Returns what the worker answers; ends a fork.
  Result finish(const Result& result);

 private:
  void fork(const traces::LiveRun& run);
  void become_fork(const traces::LiveRun& run, traces::Channel parent);
  [[noreturn]] void send(Result result);
  // Of the next fork; in a fork, its own.
  std::size_t number() const { return all_.forks.size(); }

  const Task& task_;
  Coverage& coverage_;
  faults::Plan plan_;
  std::vector<std::optional<std::size_t>> owners_;  // of each fault; null: the run itself
  Result all_;
  std::optional<traces::Channel> parent_;  // only in a fork
};

}  // namespace fuzz
