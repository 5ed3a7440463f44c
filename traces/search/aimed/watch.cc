#include "traces/search/aimed/watch.h"

#include <algorithm>
#include <map>
#include <optional>

#include "simnet/host.h"
#include "traces/calls/words.h"
#include "traces/plain_text.h"
#include "traces/search/aimed/race_finder.h"
#include "traces/trace.h"

namespace aim {
namespace {

Access access_of(const calls::Call& call) {
  if (call.protocol == calls::Protocol::sqlite) {
    return Access::lock;
  }
  const calls::Request& request = call.request;
  const bool commits = request.operation == "COMMIT" || request.operation == "EXEC";
  if (commits || !request.writes.empty()) {
    return Access::write;
  }
  return request.reads.empty() ? Access::other : Access::read;
}

// A caller mostly takes another path for each of these.
std::string outcome_of(const calls::Call& call) {
  if (!call.answer) {
    return "none";
  }
  const calls::Answer& answer = *call.answer;
  if (call.protocol == calls::Protocol::http) {
    return traces::plain_text(answer.status.substr(0, answer.status.find(' ')));
  }
  if (answer.has_failed) {
    return "error";
  }
  const bool has_value = std::ranges::any_of(answer.rows, [](const calls::Row& row) {
    return std::ranges::any_of(row, [](const calls::Value& value) { return value.has_value(); });
  });
  if (has_value) {
    return "values";
  }
  const bool has_found_nothing = call.request.only_reads() && answer.row_count == 0;
  return has_found_nothing || answer.changed_rows == 0 ? "nothing" : "done";
}

}  // namespace

Repeat repeat_of(const calls::Call& call) {
  if (call.protocol != calls::Protocol::http) {
    return Repeat::never;
  }
  const std::string& operation = call.request.operation;
  if (!call.request.idempotency_key.empty()) {
    return Repeat::safely;
  }
  for (const char* const method : {"GET ", "HEAD ", "OPTIONS ", "PUT ", "DELETE "}) {
    if (operation.starts_with(method)) {
      return Repeat::safely;
    }
  }
  return operation.starts_with("CONNECT ") ? Repeat::never : Repeat::as_post;
}

bool only_delays(const faults::Fault& fault) {
  return fault.at_call && (fault.kind == faults::Kind::clog ||
                           (strikes_one_call(fault) && fault.effect == faults::CallEffect::hold));
}

Watch::Watch(simnet::World& world, const traces::Redactor& redactor, Options options)
    : world_(world),
      redactor_(redactor),
      kind_of_(std::move(options.kind_of)),
      live_(
          world, [this](const calls::Live::Passing& passing) { pass(passing); },
          std::move(options.calls)) {}

std::string Watch::operation_of(std::size_t call) const {
  return call == calls::kNone ? "" : site_operation(live_.calls()[call], redactor_);
}

void Watch::pass(const calls::Live::Passing& passing) {
  if (nemesis_ == nullptr || is_spared_()) {
    return;
  }
  if (is_duplicate(passing)) {
    if (tells_of_duplicates_) {
      other_observer_(passing);
    }
    return;
  }
  if (!passing.is_answer) {
    passed_.push_back(passing.index);
  }
  const calls::Call& call = live_.calls()[passing.index];
  latest_ = {.call = passing.index, .is_answer = passing.is_answer, .lock = passing.lock};
  nemesis_->passes(
      {.id = passing.index,
       .moment = passing.is_answer ? faults::CallMoment::answer : faults::CallMoment::request,
       .caller = world_.host(call.caller).name(),
       .callee = world_.host(call.callee).name(),
       .operation = operation_of(passing.index),
       .serving = operation_of(call.parent),
       .caller_end = passing.caller_end,
       .callee_end = passing.callee_end,
       .port = passing.port,
       .request = std::string(passing.request),
       .answer_sequence = passing.answer_sequence,
       .is_to_provider = providers_.contains(call.callee)});
  if (other_observer_) {
    other_observer_(passing);
  }
}

// A hold strikes at the moment of its call, so that call is the latest. A clog is a later event.
void Watch::on_fault(const faults::Fault& fault, bool strikes) {
  if (!only_delays(fault)) {
    return;
  }
  if (strikes) {
    Delayed& added = delayed_.emplace_back(latest_);
    added.fault = &fault;
    const auto is_its_call = [&](std::size_t call) {
      return operation_of(call) == fault.at_call->operation;
    };
    if (const auto call = std::find_if(passed_.rbegin(), passed_.rend(), is_its_call);
        !strikes_one_call(fault) && call != passed_.rend()) {
      added = {.call = *call, .fault = &fault};
    }
  }
  const auto own = std::ranges::find(delayed_, &fault, &Delayed::fault);
  if (!strikes) {
    own->until_us = traces::microseconds(world_.now());
  }
  if (own->lock && strikes_one_call(fault)) {
    own->lock->waits = strikes;
  }
}

SeenCall Watch::seen_call(std::size_t call) const {
  const calls::Call& it = live_.calls()[call];
  const std::int64_t at_us = it.request_transfer.sent_us;
  const auto after = [at_us](std::int64_t us) { return us == calls::kNever ? -1 : us - at_us; };
  return {.at_us = at_us,
          .took_us = after(it.answer_transfer.sent_us),
          .closed_after_us = after(live_.closed_us(call)),
          .outcome = outcome_of(it) + (kind_of_ && it.answer ? kind_of_(*it.answer) : "")};
}

Seen Watch::seen(const Targets& targets, simnet::Time until) const {
  std::map<simnet::HostId, std::size_t> services;
  for (std::size_t i = 0; i < targets.services.size(); ++i) {
    for (const std::string& machine : targets.services[i].machines) {
      services[world_.find(machine)->id()] = i;
    }
  }
  Seen seen;
  std::map<Site, std::size_t> places;
  std::vector<PlacedCall> placed;
  for (const std::size_t index : passed_) {
    const calls::Call& call = live_.calls()[index];
    const simnet::Time at(std::chrono::microseconds(call.request_transfer.sent_us));
    if (at < simnet::Time(targets.from) || at >= until || !services.contains(call.caller) ||
        !services.contains(call.callee)) {
      continue;
    }
    const Site site{
        .caller = services[call.caller],
        .callee = services[call.callee],
        .operation = operation_of(index),
        .serving = targets.has_serving_at(services[call.caller]) ? operation_of(call.parent) : ""};
    if (!places.contains(site) && places.size() < kSitesLimit) {
      places.emplace(site, seen.sites.size());
      seen.sites.push_back({.site = site, .access = access_of(call), .repeat = repeat_of(call)});
    }
    const auto place = places.find(site);
    if (place == places.end()) {
      continue;
    }
    SeenSite& known = seen.sites[place->second];
    if (known.repeat == Repeat::safely) {  // each of its calls must allow that
      known.repeat = repeat_of(call);
    }
    if (known.calls.size() < kCallsLimit) {
      placed.push_back({.call = index, .site = place->second, .number = known.calls.size()});
      known.calls.push_back(seen_call(index));
    }
  }
  if (nemesis_->plan().faults.empty()) {
    seen.races = find_races(live_.calls(), placed, seen.sites, targets);
  }
  seen.struck_us.assign(nemesis_->plan().faults.size(), -1);
  nemesis_->for_each_spell([&](const faults::Fault& fault, simnet::Time began, simnet::Time) {
    seen.struck_us[nemesis_->index_of(fault)] = traces::microseconds(began);
  });
  seen.outcomes = nemesis_->outcomes();
  return seen;
}

}  // namespace aim
