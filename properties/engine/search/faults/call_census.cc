#include "properties/engine/search/faults/call_census.h"

#include <algorithm>
#include <map>

#include "properties/engine/processes/interrupt.h"
#include "properties/engine/processes/workers.h"
#include "properties/engine/search/aimed/aims.h"
#include "properties/engine/trace/writer.h"
#include "system/text/text.h"

namespace search {
namespace {

using runs::FaultSpace;

const char* kind_of(const faults::Fault& fault) {
  if (fault.kind == faults::Kind::setting || answers_with_error(fault)) {
    return "other answers";
  }
  if (fault.kind != faults::Kind::call_error) {
    return "faults of machines";
  }
  if (repeats(fault)) {
    return "repeated requests";
  }
  using enum faults::CallEffect;
  return fault.effect == hold || fault.effect == stall ? "delays" : "losses";
}

// The fault is armed in the millisecond of its call, so that its run can be a fork of the one
// without it.
Disturbance disturbance_of(const aim::Aim& aim, const aim::SeenSite& site,
                           const aim::Targets& targets) {
  faults::Fault fault = aim.faults.front();
  faults::AtCall at_call = fault.at_call.value_or(faults::AtCall());
  const std::int64_t number = at_call.number;
  const auto after = site.calls.begin() + number;
  fault.at_ms = std::prev(after)->at_us / 1000;
  at_call.number = std::count_if(site.calls.begin(), after, [&](const aim::SeenCall& call) {
    return call.at_us / 1000 == fault.at_ms;
  });
  fault.at_call = std::move(at_call);
  return {.kind = kind_of(fault),
          .words = fmt::format("call {} meets \"{}\"", number, words_of(aim, targets)),
          .fault = fault,
          .more_s = aim::seconds_needed_by(fault, targets)};
}

// No fault strikes after the end, so an answer that comes then counts as none.
void forget_late_answers(aim::Seen& seen, const traces::Trace& recipe) {
  constexpr std::int64_t kMargin_us = 10'000;
  const std::int64_t end_us = recipe.scenario.at("duration_s").get<std::int64_t>() * 1'000'000;
  for (aim::SeenSite& site : seen.sites) {
    for (aim::SeenCall& call : site.calls) {
      call.took_us = call.at_us + call.took_us + kMargin_us < end_us ? call.took_us : -1;
    }
  }
}

}  // namespace

FaultSpace::Calls calls_of(const runs::System& system, std::shared_ptr<const aim::Targets> targets,
                           std::shared_ptr<const aim::Targets> for_pairs) {
  const auto watch = [&system](const traces::Trace& recipe, const aim::Targets& watched,
                               aim::Seen& seen) {
    const auto numbered = std::make_shared<aim::Targets>(watched);
    numbered->aims_at_effects = false;  // each call is struck, by its time and number
    runs::Played played =
        system.play({.trace = recipe, .how = {.heeds_interrupts = false}, .watched = numbered});
    seen = std::move(played.seen).value();
    forget_late_answers(seen, recipe);
    return traces::to_text(played.trace);
  };
  return {.targets = std::move(targets), .for_pairs = std::move(for_pairs), .watch = watch};
}

std::optional<Census> take_census_of_calls(const runs::System& system,
                                           const FaultSpace::Calls& calls,
                                           const traces::Trace& recipe, const Proving& how,
                                           bool is_for_pairs) {
  const aim::Targets& targets = is_for_pairs ? *calls.for_pairs : *calls.targets;
  const auto watch = [&] {
    aim::Seen seen;
    const std::string trace = calls.watch(recipe, targets, seen);
    return aim::to_text(seen) + "\n" + trace;
  };
  const std::optional<std::string> text = runs::answer_to({.work = watch}, terminal::interrupted);
  const std::size_t end = text ? text->find('\n') : 0;
  const std::optional<aim::Seen> seen =
      text ? aim::seen_from_text(text->substr(0, end), targets.services.size(),
                                 recipe.plan.faults.size())
           : std::nullopt;
  if (!text || !seen) {
    return std::nullopt;
  }
  Census census{.trace = system.parse(text->substr(end + 1)), .faults = {}};
  std::multimap<std::int64_t, Disturbance> by_time;
  for (const aim::SeenSite& site : seen->sites) {
    for (const aim::Aim& aim : aim::every_aim_at(site, targets)) {
      Disturbance each = disturbance_of(aim, site, targets);
      const std::int64_t at_ms = each.fault ? each.fault->at_ms : 0;
      if (at_ms >= how.from_ms && at_ms <= how.until_ms) {
        by_time.emplace(at_ms, std::move(each));
      }
    }
  }
  for (auto& [at_ms, each] : by_time) {
    census.faults.push_back(std::move(each));
  }
  return census;
}

}  // namespace search
