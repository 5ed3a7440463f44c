#include "traces/compose/liveness.h"

#include <algorithm>

#include "system/text/text.h"
#include "traces/compose/failures.h"

namespace compose {

void Liveness::watch_requests(const ClientRequests& requests) {
  requests_ = &requests;
  const simnet::Time now = run_.world().now();
  watched_since_ = {.reads = now, .writes = run_.is_before_faults() ? simnet::Time() : now};
}

// A client that must succeed and still waits is a failure of its own.
const calls::Call* Liveness::unanswered_request() const {
  if (requests_ == nullptr) {
    return nullptr;
  }
  for (const Replica& replica : replicas_) {
    const Service& service = replica.service;
    if (service.role == Role::client && (service.retries != Retries::own || replica.code)) {
      if (const calls::Call* const call =
              requests_->unanswered(replica.host->id(), watched_since_)) {
        return call;
      }
    }
  }
  return nullptr;
}

void Liveness::check_responses() const {
  constexpr std::chrono::seconds kShortestWait{30};
  const calls::Call* const call = unanswered_request();
  if (call == nullptr) {
    return;
  }
  const auto waited = std::chrono::floor<std::chrono::seconds>(
      run_.world().now().time_since_epoch() -
      std::chrono::microseconds(call->request_transfer.sent_us));
  if (waited >= std::max(kShortestWait, project_.grace / 4)) {
    const std::string operation = run_.cleaned(call->request.operation);
    report(run_, replicas_, kAllRespond,
           {.what = fmt::format(
                "{} sent {} to {} {}, and has had no response for {} s",
                run_.world().host(call->caller).name(), operation,
                run_.world().host(call->callee).name(),
                run_.is_before_faults() ? "in a run without faults" : "after the faults had ended",
                waited.count()),
            .signature = operation});
  }
}

void Liveness::check_start_and_end(Replica& replica, bool is_blocked) const {
  const std::string& name = replica.host->name();
  const std::string why = replica.may_start ? "" : order_.obstacle(replica);
  if (!why.empty() && (replica.service.role != Role::final || order_.is_settled())) {
    Words awaited;
    for (const auto& [service, condition] : replica.service.depends_on) {
      awaited.push_back(service);
    }
    report(run_, replicas_, kAllStart,
           failed_wait(name + " still waits for " + why, awaited, run_, replicas_));
  } else if (!is_blocked && replica.service.role != Role::server && replica.may_start &&
             !replica.code) {
    const std::string what =
        fmt::format("{} still runs {} s after the faults (`grace` of x-drawproof)", name,
                    project_.grace.count());
    report(run_, replicas_, replica.service.name + " must end",
           failed_wait(what, {replica.service.name}, run_, replicas_));
  }
}

void Liveness::check_health(Replica& replica, bool is_blocked) const {
  if (!is_blocked && !order_.is_settled() && order_.keeps_failing(replica) && replica.failure) {
    report(run_, replicas_, kAllRecover,
           {.what = replica.failure->what + ", at each start after the faults",
            .signature = replica.failure->signature});
    return;
  }
  if (order_.is_settling() || replica.service.role != Role::server || replica.code) {
    return;
  }
  if (const std::string why = order_.obstacle(replica, Condition::healthy); !why.empty()) {
    report(run_, replicas_, kAllRecover,
           failed_wait("the run still waits for " + why, {replica.service.name}, run_, replicas_));
  }
}

// Only the first violation is reported: the rest would follow from it.
void Liveness::check_services(bool is_blocked) const {
  for (Replica& replica : replicas_) {
    if (run_.violations().empty()) {
      check_start_and_end(replica, is_blocked);
    }
  }
  for (Replica& replica : replicas_) {
    if (run_.violations().empty()) {
      check_health(replica, is_blocked);
    }
  }
  if (run_.violations().empty() && !order_.have_ended(Role::final) &&
      run_.world().aborts().empty()) {
    run_.violated(kAllStart, "`grace` is over before the final services have run");
  }
}

// A server that nobody calls may be a job, and is free to end.
void Liveness::check_stopped_servers(const std::vector<calls::Call>& calls) const {
  for (const Replica& replica : replicas_) {
    const auto was_served = [&](const calls::Call& call) {
      return call.callee == replica.host->id() && call.caller != call.callee && call.answer;
    };
    if (replica.service.role == Role::server && replica.code.value_or(0) != 0 && replica.failure &&
        run_.violations().empty() && std::ranges::any_of(calls, was_served)) {
      report(run_, replicas_, kAllRecover,
             {.what = replica.failure->what + ", and does not restart",
              .signature = replica.failure->signature});
    }
  }
}

}  // namespace compose
