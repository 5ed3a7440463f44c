// What a Gate reports of its run.
#include <algorithm>

#include "traces/search/orders/gate.h"
#include "traces/search/orders/groups.h"
#include "traces/search/orders/times.h"
#include "traces/text.h"

namespace orders {

std::string Gate::words_for(const Request& request) const {
  const calls::Call& call = calls_[request.first_call];
  const std::string& caller = world_.host(call.caller).name();
  return request.is_session ? caller + " → " + world_.host(call.callee).name()
                            : caller + ": " + story::brief_request(call, redactor_);
}

// A protocol that is not decoded is no gap if it only leads to a further server, as FastCGI does.
void Gate::note_gaps_of(const Request& request) {
  for (const std::size_t index : request.calls) {
    const calls::Call& call = calls_[index];
    const auto is_made_there = [&](std::size_t it) { return calls_[it].caller == call.callee; };
    if (call.protocol == calls::Protocol::unknown && index != request.first_call &&
        std::ranges::none_of(request.calls, is_made_there)) {
      record_.gaps.insert(fmt::format(
          "the connection from {} to {} on {} could not be read (TLS, or an unknown protocol)",
          world_.host(call.caller).name(), world_.host(call.callee).name(),
          call.request.operation));
    }
  }
  for (const simnet::HostId host : request.hosts) {
    if (watch_.live().has_unseen_locks(host)) {
      record_.gaps.insert(world_.host(host).name() +
                          " uses SQLite from a single process, where its locks are no steps");
    }
  }
}

// A member also waits for the others beyond their usual time, and then for its turn.
bool Gate::is_overdue(const Request& request) const {
  const std::int64_t held_us = now_us() - calls_[request.first_call].request_transfer.sent_us;
  return held_us > (steering_.longest_hold_ms * 1000) + kStandstill_us;
}

void Gate::on_final_check() {
  record_.has_held_too_long |=
      std::ranges::any_of(unfinished_, [](const Request* it) { return !it->held.empty(); });
}

Order Gate::order() const {
  Order order = order_;
  order.turns.clear();
  for (const exhaustive::Turn& turn : turns_.all()) {
    order.turns.push_back(turn.process);
  }
  return order;
}

Record Gate::record() {
  std::vector<SeenRequest> seen;
  for (const Request& request : requests_) {
    if (request.member || (members_.empty() && request.name)) {
      note_gaps_of(request);
    }
    if (!members_.empty() || !request.name) {
      continue;
    }
    SeenRequest& it = seen.emplace_back(
        SeenRequest{.member = *request.name,
                    .name = words_for(request),
                    .at_ms = calls_[request.first_call].request_transfer.sent_us / 1000,
                    .footprint = {}});
    for (const std::size_t index : request.calls) {
      if (!is_arrival(request, index)) {
        add_touches(it.footprint, footprints_.of(index));
      }
    }
  }
  Record record = record_;
  record.first_operation =
      requests_.empty() ? "" : watch_.operation_of(requests_.front().first_call);
  record.requests = seen.size();
  record.groups = groups_of(seen, steering_);
  record.turns = turns_.all();
  for (const Request* const member : members_) {
    record.names.push_back(member == nullptr ? "" : words_for(*member));
  }
  for (const Request* const request : unfinished_) {
    record.has_held_too_long |= !request->held.empty() && is_overdue(*request);
  }
  if (phase_ == Phase::taking_turns && !record.is_redundant) {
    record.gaps.insert("the run has ended before the requests have");
  }
  if (record.has_held_too_long) {
    record.gaps.insert("a request had to wait beyond `longest_hold`, or beyond the end of its run");
  }
  return record;
}

story::Race Gate::race() {
  std::vector<std::string> columns;
  columns.reserve(members_.size());
  for (const Request* const member : members_) {
    columns.push_back(member == nullptr ? "(has not come)" : words_for(*member));
  }
  return racing_.empty() ? story::Race()
                         : story::race_of(columns, racing_, calls_, footprints_, redactor_);
}

}  // namespace orders
