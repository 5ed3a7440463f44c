#include "traces/compose/checks/late_jobs.h"

#include <algorithm>
#include <map>

#include "properties/engine/trace/trace.h"
#include "system/text/text.h"

namespace compose {
namespace {

constexpr std::int64_t kBetweenCalls_us = 10'000;  // of a job that is running

// kNever: it has changed nothing.
std::int64_t time_of_job_write(const calls::Call& call) {
  if (call.request.writes.empty() || !call.answer || call.answer->has_failed ||
      call.answer->changed_rows == 0) {
    return calls::kNever;
  }
  return call.is_to_database() ? call.committed_us : call.request_transfer.arrived_us;
}

// For each write, when its job must be running in order to make it on time, and the write's time.
std::multimap<std::int64_t, std::int64_t> starts_of_writes(
    const std::vector<const calls::Call*>& own) {
  std::multimap<std::int64_t, std::int64_t> starts;
  std::size_t first = 0;  // the earliest call that may belong to the same job
  for (const calls::Call* const call : own) {
    const std::int64_t sent_us = call->request_transfer.sent_us;
    while (own[first]->request_transfer.sent_us < sent_us - kSlowRequest_us) {
      ++first;
    }
    if (const std::int64_t at_us = time_of_job_write(*call); at_us != calls::kNever) {
      constexpr std::int64_t kToWakeUp_us = 1000;
      const std::int64_t lead_us = sent_us - own[first]->request_transfer.sent_us;
      starts.emplace(at_us - lead_us - kToWakeUp_us, at_us);
    }
  }
  return starts;
}

// A call that has waited for long is taken for a long poll.
bool is_in_job(const std::vector<calls::Call>& calls, simnet::HostId host, std::int64_t now_us) {
  return std::ranges::any_of(calls, [&](const calls::Call& call) {
    if (call.caller != host) {
      return false;
    }
    if (!call.answer) {
      return call.request_transfer.sent_us > now_us - kSlowRequest_us;
    }
    const bool has_written = time_of_job_write(call) != calls::kNever;
    return call.answer_transfer.sent_us >
           now_us - (has_written ? kAfterAnswer_us : kBetweenCalls_us);
  });
}

void pause_when_idle(simnet::World& world, const std::vector<calls::Call>& calls, JobPause pause) {
  const auto time_of = [](std::int64_t us) { return simnet::Time(std::chrono::microseconds(us)); };
  if (pause.from_us >= pause.until_us) {
    return;
  }
  world.at(time_of(pause.from_us), [&world, &calls, pause, time_of]() mutable {
    if (is_in_job(calls, pause.host, pause.from_us)) {
      pause.from_us += kBetweenCalls_us;
      pause_when_idle(world, calls, pause);
      return;
    }
    simnet::Host& host = world.host(pause.host);
    host.pause();
    world.at(time_of(pause.until_us), [&host] { host.resume(); });
  });
}

}  // namespace

std::vector<JobPause> job_pauses_in(const std::vector<calls::Call>& calls,
                                    const Schedule& schedule) {
  std::map<simnet::HostId, std::vector<const calls::Call*>> by_caller;
  for (const calls::Call& call : calls) {
    if (call.caller != call.callee) {
      by_caller[call.caller].push_back(&call);
    }
  }
  for (const calls::Call& call : calls) {
    if (call.caller != call.callee) {
      by_caller.erase(call.callee);
    }
  }
  std::int64_t end_us = 0;
  for (const Scheduled& request : schedule) {
    by_caller.erase(request.name.caller);
    end_us = request.has_written ? std::max(end_us, request.last_write_us) : end_us;
  }
  end_us += kSlowRequest_us;

  std::vector<JobPause> pauses;
  for (const auto& [host, own] : by_caller) {
    std::multimap<std::int64_t, std::int64_t> starts = starts_of_writes(own);
    starts.emplace(end_us, end_us);
    std::int64_t from_us = schedule.front().sent_us;
    for (const auto& [start_us, write_us] :
         std::ranges::subrange(starts.begin(), starts.upper_bound(end_us))) {
      if (start_us - from_us > kSlowRequest_us) {
        pauses.push_back({.host = host, .from_us = from_us, .until_us = start_us});
      }
      from_us = std::max(from_us, write_us + kAfterAnswer_us);
    }
  }
  return pauses;
}

void make_job_pauses(simnet::World& world, const std::vector<calls::Call>& calls,
                     const std::vector<JobPause>& pauses) {
  for (JobPause pause : pauses) {
    pause.from_us = std::max(pause.from_us, traces::microseconds(world.now()));
    pause_when_idle(world, calls, pause);
  }
}

faults::Json to_json(const std::vector<JobPause>& pauses) {
  return traces::json_list(pauses, [](const JobPause& it) {
    return faults::Json::array({it.host, it.from_us, it.until_us});
  });
}

std::vector<JobPause> job_pauses_from(const faults::Json& json) {
  std::vector<JobPause> pauses;
  for (const faults::Json& it : json) {
    pauses.push_back({.host = it.at(0), .from_us = it.at(1), .until_us = it.at(2)});
  }
  return pauses;
}

}  // namespace compose
