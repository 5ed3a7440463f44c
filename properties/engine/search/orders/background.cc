#include "properties/engine/search/orders/background.h"

#include <algorithm>

#include "properties/engine/search/orders/times.h"
#include "simnet/calls/bytes.h"
#include "simnet/calls/changes.h"

namespace orders {

bool awaits_work(const calls::Call& call) {
  const auto blocks = [](const calls::Parameter& it) {
    return calls::upper_case(it.value.value_or("")) == "BLOCK";
  };
  const calls::SqlTerm command{calls::Token::Kind::word, call.request.operation};
  return call.protocol == calls::Protocol::redis &&
         (is_listed(command, " BLMOVE BLMPOP BLPOP BRPOP BRPOPLPUSH BZMPOP BZPOPMAX BZPOPMIN ") ||
          (command.text.starts_with("XREAD") &&
           std::ranges::any_of(call.request.parameters, blocks)));
}

// A short sleep does not end a job, unless it then repeats itself, as a loop that polls does.
bool Background::begins_job(const calls::Call& call, const Machine& machine) const {
  if (machine.latest == calls::kNone || awaits_work(calls_[machine.latest]) ||
      machine.beginnings.contains(call.request.operation)) {
    return true;
  }
  const calls::Call& latest = calls_[machine.latest];
  const std::int64_t pause_us =
      latest.answer_transfer.sent_us == calls::kNever
          ? 0
          : call.request_transfer.sent_us - latest.answer_transfer.sent_us;
  return pause_us >=
         (machine.in_job.contains(call.request.operation) ? kUnblocking_us : kBlockedInProcess_us);
}

void Background::add(std::size_t call, bool have_requests_begun) {
  const std::string& operation = calls_[call].request.operation;
  Machine& machine = machines_[calls_[call].caller];
  if (awaits_work(calls_[call])) {
    machine.latest = call;
    return;
  }
  if (begins_job(calls_[call], machine)) {
    machine.first = call;
    machine.in_job.clear();
    machine.beginnings.insert(operation);
  }
  machine.latest = call;
  machine.in_job.insert(operation);
  if (!have_requests_begun) {
    routine_.insert(operation);
  } else if (!has_ended_) {
    during_requests_.push_back(call);
    first_calls_.emplace(call, machine.first);
  }
}

std::vector<std::size_t> Background::contested_writes(const std::vector<SeenRequest>& requests,
                                                      calls::Footprints& footprints) const {
  const auto is_contested = [&](std::size_t index) {
    const bool has_changed =
        change_by(calls_[index], footprints.statements_of(index)) != calls::Change::none;
    if (!has_changed && calls_[index].request.writes.empty()) {
      return false;
    }
    calls::Footprint own = footprints.of(index);
    for (calls::Touch& touch : own) {  // as with its commit
      touch.mode = touch.mode == calls::Mode::read ? touch.mode : calls::Mode::write;
    }
    const auto meets_request = [&](const SeenRequest& it) {
      return conflict(own, it.footprint, calls::Grain::rows);
    };
    const auto meets_other_job = [&](std::size_t other) {
      return calls_[other].connection != calls_[index].connection &&
             conflict(own, footprints.of(other), calls::Grain::rows);
    };
    return std::ranges::any_of(requests, meets_request) ||
           (has_changed && !routine_.contains(calls_[index].request.operation) &&
            std::ranges::any_of(during_requests_, meets_other_job));
  };
  std::vector<std::size_t> contested;
  std::ranges::copy_if(during_requests_, std::back_inserter(contested), is_contested);
  return contested;
}

}  // namespace orders
