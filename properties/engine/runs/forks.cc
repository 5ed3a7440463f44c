#include "properties/engine/runs/forks.h"

#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <csignal>
#include <cstdlib>
#include <map>
#include <utility>

#include "faults/nemesis.h"
#include "properties/engine/processes/snapshot.h"
#include "properties/engine/processes/worker_process.h"

namespace fuzz {
namespace {

bool has_a_process_died(const traces::LiveRun& run) {
  return !run.world.aborts().empty() ||
         std::ranges::any_of(run.world.fail_stops(), [&](const simnet::Abort& stop) {
           return !run.nemesis.excuses_stop(stop.host, stop.at);
         });
}

}  // namespace

Forks::Forks(const Task& task, const PlanOf& plan_of, Coverage& coverage)
    : task_(task), coverage_(coverage) {
  // It keeps the order of faults of the same time.
  std::multimap<std::int64_t, std::pair<faults::Fault, std::optional<std::size_t>>> all;
  for (const faults::Fault& fault : plan_of(task.branch).faults) {
    all.insert({fault.at_ms, {fault, std::nullopt}});
  }
  for (std::size_t fork = 0; fork < task.forks.size(); ++fork) {
    Branch branch = task.branch;
    branch.push_back(task.forks[fork]);
    for (const faults::Fault& fault : plan_of(branch).faults) {
      if (fault.at_ms >= branch.back().at_ms) {
        all.insert({fault.at_ms, {fault, fork}});
      }
    }
  }
  for (auto& [at_ms, owned] : all) {
    plan_.faults.push_back(std::move(owned.first));
    owners_.push_back(owned.second);
  }
}

void Forks::before_event(const traces::LiveRun& run, simnet::Time next) {
  while (!parent_ &&
         next.time_since_epoch() >= std::chrono::milliseconds(task_.forks[number()].at_ms)) {
    fork(run);
    if (number() == task_.forks.size()) {
      traces::discard_snapshot(run.world);
      runs::answer_and_exit([&] { return to_text(all_); });
    }
  }
}

// A fork that cannot start, or dies, counts as aborted, so its branch is run again.
void Forks::fork(const traces::LiveRun& run) {
  all_.events = run.world.digest().events();
  auto [ours, theirs] = traces::Channel::make();
  traces::make_snapshot(run.world);
  const pid_t child = ::fork();
  if (child == 0) {
    become_fork(run, std::move(theirs));
    return;
  }
  {
    const traces::Channel closed = std::move(theirs);
  }
  std::optional<Result> result = result_from_text(ours.receive().value_or(""));
  while (child > 0 && waitpid(child, nullptr, 0) < 0 && errno == EINTR) {
  }
  for (std::size_t i = 0; i < owners_.size(); ++i) {
    if (owners_[i] == number()) {
      run.nemesis.withdraw(i);
    }
  }
  Result died;
  died.outcome = traces::Outcome::aborted;
  all_.forks.push_back(std::move(result).value_or(died));
}

void Forks::become_fork(const traces::LiveRun& run, traces::Channel parent) {
  prctl(PR_SET_PDEATHSIG, SIGKILL);
  if (!traces::resume_snapshot(run.world)) {
    _exit(EXIT_FAILURE);
  }
  parent_ = std::move(parent);
  const Point& point = task_.forks[number()];
  for (std::size_t i = 0; i < owners_.size(); ++i) {
    if (owners_[i] != number() && plan_.faults[i].at_ms >= point.at_ms) {
      run.nemesis.withdraw(i);
    }
  }
  run.world.tape().replay(branch_tape({point}));
  coverage_.begin_at(point.at_ms);
}

void Forks::check(const traces::LiveRun& run, bool has_failed) {
  if (!parent_) {
    return;
  }
  has_failed = has_failed || has_a_process_died(run);
  const std::chrono::milliseconds end(task_.forks[number()].at_ms + task_.forks_last_ms);
  const bool is_over = task_.forks_last_ms != 0 && run.world.now().time_since_epoch() >= end;
  if (has_failed || is_over) {
    Result result;
    result.outcome = has_failed ? traces::Outcome::aborted : traces::Outcome::interrupted;
    result.events = run.world.digest().events();
    send(std::move(result));
  }
}

Result Forks::finish(const Result& result) {
  if (parent_) {
    send(result);
  }
  all_.events = result.events;
  return all_;
}

void Forks::send(Result result) {
  result.events -= all_.events;
  result.features = coverage_.features();
  result.probes = coverage_.probes();
  if (parent_) {
    parent_->send(to_text(result));
  }
  _exit(0);
}

}  // namespace fuzz
