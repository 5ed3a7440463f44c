#include "traces/fuzz/search/forks.h"

#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <csignal>
#include <map>
#include <utility>

#include "faults/nemesis.h"
#include "traces/fuzz/worker.h"

namespace fuzz {
namespace {

bool has_a_process_died(const traces::LiveRun& run) {
  return !run.world.aborts().empty() ||
         std::ranges::any_of(run.world.fail_stops(), [&](const simnet::Abort& stop) {
           return !run.nemesis.excuses_stop(stop.host, stop.at);
         });
}

}  // namespace

Forks::Forks(const Task& task, const PlanOf& plan_of, const Coverage& coverage)
    : task_(task), coverage_(coverage) {
  // It keeps the order of faults of the same time.
  std::multimap<std::int64_t, std::pair<faults::Fault, std::optional<std::size_t>>> all;
  for (std::size_t fork = 0; fork < task.forks.size(); ++fork) {
    Branch branch = task.branch;
    branch.push_back(task.forks[fork]);
    for (const faults::Fault& fault : plan_of(branch).faults) {
      if (fault.at_ms >= branch.back().at_ms) {
        all.insert({fault.at_ms, {fault, fork}});
      } else if (fork == 0) {
        all.insert({fault.at_ms, {fault, std::nullopt}});
      }
    }
  }
  for (auto& [at_ms, owned] : all) {
    plan_.faults.push_back(std::move(owned.first));
    owners_.push_back(owned.second);
  }
}

void Forks::before_event(const traces::LiveRun& run, simnet::Time next) {
  if (parent_ || next.time_since_epoch() < std::chrono::milliseconds(task_.forks.front().at_ms)) {
    return;
  }
  Result all;
  all.events = events_before_ = run.world.digest().events();
  for (std::size_t fork = 0; fork < task_.forks.size(); ++fork) {
    std::optional<Result> result = run_fork(run, fork);
    if (!result) {
      return;
    }
    all.forks.push_back(std::move(*result));
  }
  answer_now(all);
}

// A fork that cannot start, or dies, counts as aborted, so its branch is run again.
std::optional<Result> Forks::run_fork(const traces::LiveRun& run, std::size_t fork) {
  auto [ours, theirs] = traces::Channel::make();
  const pid_t child = ::fork();
  if (child == 0) {
    prctl(PR_SET_PDEATHSIG, SIGKILL);
    parent_ = std::move(theirs);
    for (std::size_t i = 0; i < owners_.size(); ++i) {
      if (owners_[i].value_or(fork) != fork) {
        run.nemesis.withdraw(i);
      }
    }
    run.world.tape().replay(branch_tape({task_.forks[fork]}));
    return std::nullopt;
  }
  {
    const traces::Channel closed = std::move(theirs);
  }
  const std::optional<Result> result = result_from_text(ours.receive().value_or(""));
  while (child > 0 && waitpid(child, nullptr, 0) < 0 && errno == EINTR) {
  }
  Result died;
  died.outcome = traces::Outcome::aborted;
  return result.value_or(died);
}

void Forks::check(const traces::LiveRun& run, bool has_failed) {
  if (!parent_) {
    return;
  }
  has_failed = has_failed || has_a_process_died(run);
  const bool is_over = task_.forks_end_ms != 0 && run.world.now().time_since_epoch() >=
                                                      std::chrono::milliseconds(task_.forks_end_ms);
  if (has_failed || is_over) {
    Result result;
    result.outcome = has_failed ? traces::Outcome::aborted : traces::Outcome::interrupted;
    result.events = run.world.digest().events();
    send(std::move(result));
  }
}

Result Forks::finish(Result result) {
  Result brief;
  brief.events = result.events;
  if (parent_) {
    brief.outcome = result.outcome;
    brief.digest = result.digest;
    send(std::move(brief));
  }
  return brief;
}

void Forks::send(Result result) {
  result.events -= events_before_;
  result.features = coverage_.features();
  result.probes = coverage_.probes();
  if (parent_) {
    parent_->send(to_text(result));
  }
  _exit(0);
}

}  // namespace fuzz
