#include "properties/engine/search/aimed/watch.h"

#include <algorithm>
#include <map>
#include <optional>

#include "properties/engine/search/aimed/cache_race_finder.h"
#include "properties/engine/search/aimed/effects.h"
#include "properties/engine/search/aimed/race_finder.h"
#include "properties/engine/search/aimed/state_finder.h"
#include "properties/engine/trace/trace.h"
#include "simnet/calls/words.h"
#include "simnet/host.h"
#include "system/text/plain_text.h"

namespace aim {
namespace {

constexpr std::size_t kMostTold = 4096;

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

// The AtCall::number of the last one, as faults::Triggers counts.
std::int64_t number_among(const std::vector<const CallNames::Name*>& names) {
  const CallNames::Name& own = *names.back();
  return std::ranges::count_if(names, [&](const CallNames::Name* it) {
    return (own.request == 0 || it->request == own.request) &&
           std::ranges::includes(it->writes, own.writes);
  });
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

std::size_t count_before_faults(const std::vector<Watch::Told>& calls, const faults::Plan& plan) {
  std::size_t count = calls.size();
  for (const faults::Fault& fault : plan.faults) {
    for (const auto* const site : {&fault.at_call, &fault.until_call}) {
      std::int64_t met = 0;
      for (std::size_t i = 0; *site && i < count; ++i) {
        if (is_of(**site, calls[i].call) && ++met == (*site)->number) {
          count = i;
        }
      }
    }
  }
  return count;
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
  const CallNames::Name& name = names_.of(passing.index);
  if (!passing.is_answer) {
    passed_.emplace(passing.index, &name);
  }
  const calls::Call& call = live_.calls()[passing.index];
  latest_ = {.call = passing.index, .is_answer = passing.is_answer, .lock = passing.lock};
  faults::PassingCall told{
      .id = passing.index,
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
      .is_to_provider = providers_.contains(call.callee),
      .request_number = name.request,
      .writes = name.writes};
  nemesis_->passes(told);
  if (!passing.is_answer && nemesis_->plan().faults.empty() && told_.size() < kMostTold) {
    told.request.clear();
    told_.push_back({.at_ns = world_.now().time_since_epoch().count(), .call = std::move(told)});
  }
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
    const auto is_its_call = [&](const auto& call) {
      return operation_of(call.first) == fault.at_call->operation;
    };
    if (const auto call = std::find_if(passed_.rbegin(), passed_.rend(), is_its_call);
        !strikes_one_call(fault) && call != passed_.rend()) {
      added = {.call = call->first, .fault = &fault};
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

// Races may need the calls after `until`, because jobs go on when the clients have ended.
std::vector<PlacedCall> Watch::place_calls(const Targets& targets, simnet::Time until,
                                           const std::map<simnet::HostId, std::size_t>& services,
                                           std::vector<SeenSite>& sites) const {
  const bool keeps_late_calls = targets.aims_at_effects && nemesis_->plan().faults.empty();
  std::map<Site, std::size_t> places;
  std::map<Site, std::vector<const CallNames::Name*>> earlier_names;  // without Site::writes
  std::vector<PlacedCall> placed;
  for (const auto& [index, name] : passed_) {
    const calls::Call& call = live_.calls()[index];
    const simnet::Time at(std::chrono::microseconds(call.request_transfer.sent_us));
    const bool is_late = at >= until;
    if (at < simnet::Time(targets.from) || !services.contains(call.caller) ||
        !services.contains(call.callee) ||
        (is_late && (!keeps_late_calls || call.parent != calls::kNone))) {
      continue;
    }
    Site site{.caller = services.at(call.caller),
              .callee = services.at(call.callee),
              .operation = operation_of(index)};
    site.serving = targets.has_serving_at(site.caller) ? operation_of(call.parent) : "";
    std::vector<const CallNames::Name*>& names = earlier_names[site];
    names.push_back(name);
    if (targets.aims_at_effects) {
      site.writes = name->writes;
    }
    if (!places.contains(site) && places.size() < kSitesLimit) {
      places.emplace(site, sites.size());
      sites.push_back({.site = site, .access = access_of(call), .repeat = repeat_of(call)});
    }
    const auto place = places.find(site);
    if (place == places.end()) {
      continue;
    }
    SeenSite& known = sites[place->second];
    if (known.repeat == Repeat::safely) {  // each of its calls must allow that
      known.repeat = repeat_of(call);
    }
    if (known.calls.size() < kCallsLimit) {
      placed.push_back({.call = index, .site = place->second, .number = known.calls.size()});
      SeenCall& added = known.calls.emplace_back(seen_call(index));
      added.is_late = is_late;
      if (targets.aims_at_effects) {
        added.request = name->request;
        added.number = number_among(names);
      }
    }
  }
  return placed;
}

Seen Watch::seen(const Targets& targets, simnet::Time until) const {
  std::map<simnet::HostId, std::size_t> services;
  for (std::size_t i = 0; i < targets.services.size(); ++i) {
    for (const std::string& machine : targets.services[i].machines) {
      services[world_.find(machine)->id()] = i;
    }
  }
  Seen seen;
  const bool has_faults = !nemesis_->plan().faults.empty();
  std::vector<PlacedCall> placed = place_calls(targets, until, services, seen.sites);
  if (targets.aims_at_effects || !has_faults) {
    RunCalls run(live_.calls(), std::move(placed), seen.sites, targets);
    if (targets.aims_at_effects) {
      mark_effects(run, seen.sites);
    }
    if (!has_faults) {
      seen.races = find_races(run);
      std::ranges::move(find_cache_races(run), std::back_inserter(seen.races));
      seen.last_invalidations = find_last_invalidations(run);
      seen.replicas = find_replicas(run, services);
      seen.lease = find_lease(run);
    }
  }
  seen.struck_us.assign(nemesis_->plan().faults.size(), -1);
  nemesis_->for_each_spell([&](const faults::Fault& fault, simnet::Time began, simnet::Time) {
    seen.struck_us[nemesis_->index_of(fault)] = traces::microseconds(began);
  });
  seen.outcomes = nemesis_->outcomes();
  return seen;
}

}  // namespace aim
