#include "properties/engine/search/aimed/aims.h"

#include <algorithm>
#include <iterator>
#include <set>

#include "properties/engine/search/aimed/actions.h"
#include "system/text/text.h"

namespace aim {
namespace {

using faults::CallEffect;
using faults::CallMoment;
using faults::Kind;

std::vector<std::size_t> possible_calls(const Action& action, const SeenSite& seen) {
  std::vector<std::size_t> possible;
  for (std::size_t i = 0; i < seen.calls.size(); ++i) {
    if (!seen.calls[i].is_late &&
        (action.moment == CallMoment::request || seen.calls[i].took_us >= 0)) {
      possible.push_back(i);
    }
  }
  return possible;
}

std::set<std::size_t> first_of_each_outcome(const Action& action, const SeenSite& seen) {
  std::set<std::size_t> chosen;
  std::set<std::string> outcomes;
  for (const std::size_t i : possible_calls(action, seen)) {
    if (outcomes.insert(seen.calls[i].outcome).second) {
      chosen.insert(i);
    }
  }
  return chosen;
}

std::set<std::size_t> all_calls(const Action& action, const SeenSite& seen) {
  const std::vector<std::size_t> possible = possible_calls(action, seen);
  return {possible.begin(), possible.end()};
}

std::set<std::size_t> every_call_to_strike(const Action& action, const SeenSite& seen) {
  return seen.access == Access::write || seen.access == Access::sync
             ? all_calls(action, seen)
             : first_of_each_outcome(action, seen);
}

// How much a call has found. 2: its answer has values. 1: it has none, but the call may have
// changed something. 0: it has found nothing, or failed.
int yield_of(const SeenCall& call) {
  return call.outcome.starts_with("values") ? 2 : call.outcome.starts_with("done") ? 1 : 0;
}

// Removes the polls of a job before the first one that takes work. A fault names such a call only
// by its number, and a fault at an idle poll would change the numbers of the later ones. Reads are
// left as they are, because there it may be the empty answer that leads to an effect.
void drop_idle_polls(const SeenSite& seen, std::vector<std::size_t>& calls) {
  const auto is_named = [&](std::size_t i) { return seen.calls[i].request != 0; };
  if (seen.access == Access::write && seen.calls.front().work >= 0 &&
      std::ranges::none_of(calls, is_named)) {
    calls.erase(calls.begin(), std::ranges::max_element(calls, {}, [&](std::size_t i) {
                  return yield_of(seen.calls[i]);
                }));
  }
}

// The indices of the first call with each outcome, and of further ones at even distances.
std::set<std::size_t> calls_to_strike(const Action& action, const SeenSite& seen) {
  // Steps of a clock would add up. A fault of one call disturbs the rest of the run least.
  const bool is_at_named_call = action.on == On::call && seen.calls.front().work >= 0;
  const std::size_t most_outcomes = action.kind == Kind::clock_jump ? 1
                                    : is_at_named_call              ? kMostOutcomesOfCalls
                                                                    : 3;
  std::vector<std::size_t> possible = possible_calls(action, seen);
  // One statement may run both within a transaction and by itself. A fault at the former would make
  // its request fail before the latter, which is the effect.
  if (seen.role == Role::effect) {
    std::erase_if(possible, [&](std::size_t i) { return seen.calls[i].awaits_commit; });
  }
  drop_idle_polls(seen, possible);
  std::set<std::size_t> chosen;
  std::set<std::string> outcomes;
  for (const std::size_t i : possible) {
    if (outcomes.size() < most_outcomes && outcomes.insert(seen.calls[i].outcome).second) {
      chosen.insert(i);
    }
  }
  const std::size_t count = std::min(action.most_calls, possible.size());
  for (std::size_t i = 1; i < count && chosen.size() < count; ++i) {
    chosen.insert(possible[i * possible.size() / count]);
  }
  return chosen;
}

// A copy of the aim whose faults hold for so long.
Aim holding_for(Aim aim, std::int64_t length_ms, const std::string& what, int more_rank) {
  for (faults::Fault& fault : aim.faults) {
    fault.for_ms = length_ms;
  }
  aim.what = what;
  aim.rank += more_rank;
  return aim;
}

// After how long the caller has given up on a held call. 0: it has not.
std::int64_t time_limit_ms(const Aim& tried, const SeenSite& seen, const Targets& targets) {
  for (const faults::Fault& fault : tried.faults) {
    const faults::AtCall struck = fault.at_call.value_or(faults::AtCall());
    for (std::size_t call = 0; call < seen.calls.size(); ++call) {
      const faults::AtCall name = at_call_of(seen, call, targets);
      const std::int64_t after_ms = seen.calls[call].closed_after_us / 1000;
      if (name.request == struck.request && name.number == struck.number && after_ms > 0 &&
          after_ms < fault.for_ms - 1) {
        return after_ms;
      }
    }
  }
  return 0;
}

// That call, the next ones with its outcome, and then the first ones.
std::vector<Choice> choices_like(std::size_t call, const Action& action, const SeenSite& seen) {
  const std::size_t most = action.waits_half_the_call ? 1 : 12;  // the wait fits only that call
  std::vector<std::size_t> possible = possible_calls(action, seen);
  std::ranges::rotate(possible, std::ranges::find(possible, call));
  std::vector<Choice> choices;
  for (const std::size_t i : possible) {
    if (choices.size() < most && seen.calls[i].outcome == seen.calls[call].outcome) {
      choices.emplace_back(choice_of(seen.calls[i])).is_planned = i == call;
    }
  }
  return choices;
}

using ChooseCalls = std::set<std::size_t> (*)(const Action&, const SeenSite&);

Aim aim_of(const Action& action, ChooseCalls choose, const SeenSite& seen, const Targets& targets) {
  Aim aim{
      .site = seen.site, .what = action.what, .rank = rank_of(action, seen, targets), .faults = {}};
  if (aim.rank != kNot && is_allowed(action, seen, targets)) {
    for (const std::size_t call : choose(action, seen)) {
      aim.faults.push_back(fault_of(action, seen, call, targets));
      if (targets.aims_at_effects) {
        aim.choices.push_back(choices_like(call, action, seen));
      }
    }
  }
  return aim;
}

Aim aim_of(const Misbehaviour& way, ChooseCalls choose, const SeenSite& seen,
           const Targets& targets) {
  Action action = action_of(Kind::setting, On::callee, way.for_ms);
  action.most_calls = 2;
  Aim aim{.site = seen.site, .what = way.what, .rank = way.rank, .faults = {}};
  if (matches(way.operations, seen.site.operation)) {
    for (const std::size_t call : choose(action, seen)) {
      faults::Fault& fault = aim.faults.emplace_back(fault_of(action, seen, call, targets));
      fault.name = way.setting;
      fault.value = way.value;
    }
  }
  return aim;
}

std::vector<Aim> all_aims(ChooseCalls choose, const SeenSite& seen, const Targets& targets) {
  const Service& callee = targets.services[seen.site.callee];
  const std::optional<int> demotion =
      targets.demotion ? targets.demotion(targets.services[seen.site.caller], callee, seen) : 0;
  std::vector<Aim> aims;
  const auto add = [&](const auto& kinds) {
    for (const auto& kind : kinds) {
      if (Aim aim = aim_of(kind, choose, seen, targets); demotion && !aim.faults.empty()) {
        aim.rank += *demotion;
        aims.push_back(std::move(aim));
      }
    }
  };
  if (seen.access == Access::sync) {
    add(sync_actions());
  } else {
    add(actions());
    add(callee.misbehaviours);
  }
  return aims;
}

// All events of a provider come to one route and get the same answer, although a shop ignores most
// and treats the others differently. A sample would miss the one that matters, so all are struck.
// That keeps their order, so one of each kind is also delayed while the others pass.
std::vector<Aim> aims_at_every_event(const SeenSite& seen, const Targets& targets) {
  std::vector<Aim> aims;
  for (const Action& action : event_actions()) {
    if (Aim aim = aim_of(action, action.most_calls == 0 ? all_calls : first_of_each_outcome, seen,
                         targets);
        !aim.faults.empty()) {
      aims.push_back(std::move(aim));
    }
  }
  return aims;
}

// An aim for each of the first outcomes. `turn` chooses among the calls that have it.
std::vector<Aim> one_call_per_outcome(const Aim& aim, const SeenSite& seen, std::size_t turn) {
  constexpr std::size_t kMostOutcomes = 4;
  std::vector<Aim> aims;
  for (const faults::Fault& fault : aim.faults) {
    const auto number = static_cast<std::size_t>(fault.at_call.value_or(faults::AtCall()).number);
    const std::string& outcome = seen.calls[std::min(number - 1, seen.calls.size() - 1)].outcome;
    if (const auto same = std::ranges::find(aims, outcome, &Aim::outcome); same != aims.end()) {
      same->faults.push_back(fault);
    } else if (aims.size() < kMostOutcomes) {
      aims.push_back({aim.site, aim.what, aim.rank, {fault}, outcome});
    }
  }
  for (Aim& each : aims) {
    each.faults = {each.faults[turn % each.faults.size()]};
  }
  return aims;
}

// One pause or partition that outlasts every time limit. Nothing shows these limits to the search,
// because they are those of leases and keys.
std::optional<Aim> longest_outage_after(const Aim& tried, const Targets& targets) {
  const faults::Fault& fault = tried.faults.front();
  // Requests wait for a paused provider, so for them its pause is a hold.
  const Service& callee = targets.services[tried.site.callee];
  const bool holds_payments = callee.is_provider && fault.hosts == callee.machines;
  const std::int64_t longest_ms =
      std::min(targets.longest_outage,
               holds_payments ? targets.longest_hold : targets.longest_outage)
          .count();
  if ((fault.kind != Kind::pause && fault.kind != Kind::partition) || fault.for_ms >= longest_ms) {
    return std::nullopt;
  }
  return holding_for(tried, longest_ms, fmt::format("{}, for {} s", tried.what, longest_ms / 1000),
                     targets.rank_of_a_rung);
}

// A caller that gives up on a held answer never acts on it. If several answers of a site were held,
// shorter holds may still let some of their requests meet.
std::vector<Aim> races_within_time_limit(const Aim& tried, const SeenSite& seen,
                                         const Targets& targets) {
  const auto holds_answer = [&](const faults::Fault& it) {
    return it.effect == CallEffect::hold && it.at_call &&
           it.at_call->moment == CallMoment::answer && it.at_call->operation == seen.site.operation;
  };
  const std::int64_t length_ms = time_limit_ms(tried, seen, targets) * 9 / 10;
  if (tried.faults.size() < 2 || !std::ranges::all_of(tried.faults, holds_answer) ||
      length_ms <= kBrief_ms) {
    return {};
  }
  return {holding_for(tried, length_ms, tried.what + ", within the time limit", 0)};
}

}  // namespace

Choice choice_of(const SeenCall& call) {
  return {.request = call.request, .number = call.number, .work = call.work, .at_us = call.at_us};
}

Aim among_races(Aim aim, std::int64_t from_us) {
  aim.is_race = true;
  aim.from_us = from_us;
  aim.until_us = from_us + (aim.faults.front().for_ms * 1000);
  return aim;
}

std::vector<Aim> aims_at(const SeenSite& seen, const Targets& targets) {
  if (!targets.is_small) {
    std::vector<Aim> aims = all_aims(calls_to_strike, seen, targets);
    if (targets.services[seen.site.caller].is_provider) {
      std::ranges::move(aims_at_every_event(seen, targets), std::back_inserter(aims));
    }
    return aims;
  }
  std::vector<Aim> singles;
  std::size_t turn = 0;
  for (const Aim& aim : all_aims(every_call_to_strike, seen, targets)) {
    std::ranges::move(one_call_per_outcome(aim, seen, turn++), std::back_inserter(singles));
  }
  return singles;
}

std::vector<Aim> every_aim_at(const SeenSite& seen, const Targets& targets) {
  const bool is_at_provider = targets.services[seen.site.callee].is_provider;
  const std::int64_t longest_ms = targets.longest_hold.count();
  std::vector<Aim> singles;
  for (const Aim& aim : all_aims(every_call_to_strike, seen, targets)) {
    for (const faults::Fault& fault : aim.faults) {
      const Aim single{.site = aim.site, .what = aim.what, .rank = aim.rank, .faults = {fault}};
      singles.push_back(single);
      if (std::optional<Aim> outage = longest_outage_after(single, targets)) {
        singles.push_back(std::move(*outage));
      } else if (is_at_provider && fault.effect == CallEffect::hold && fault.for_ms == kLong_ms &&
                 fault.at_call.value_or(faults::AtCall()).moment == CallMoment::request &&
                 longest_ms > kLong_ms) {
        singles.push_back(holding_for(
            single, longest_ms, fmt::format("hold the request for {} s", longest_ms / 1000), 0));
      }
    }
  }
  return singles;
}

std::vector<Aim> aims_after(const Aim& tried, const SeenSite& seen, const Targets& targets) {
  if (tried.is_race) {
    return races_within_time_limit(tried, seen, targets);
  }
  if (std::optional<Aim> outage = longest_outage_after(tried, targets)) {
    return {std::move(*outage)};
  }
  const faults::Fault& fault = tried.faults.front();
  if (!fault.at_call || fault.effect != CallEffect::hold ||
      std::ranges::count(kLadder_ms, fault.for_ms) == 0) {
    return {};
  }
  const bool is_of_answer = fault.at_call->moment == CallMoment::answer;
  const std::string hold = is_of_answer ? "hold the answer" : "hold the request";
  const std::int64_t limit_ms = time_limit_ms(tried, seen, targets);
  std::vector<Aim> aims;
  if (is_of_answer && limit_ms * 9 / 10 > kBrief_ms) {
    const Action& brief = *std::ranges::find(actions(), kBrief_ms, &Action::length_ms);
    Aim all = tried;
    all.what = hold + " up to the time limit";
    all.faults.clear();
    all.choices.clear();
    for (const std::size_t call : calls_to_strike(brief, seen)) {
      // The caller has been waiting since its request.
      const std::int64_t left_ms = limit_ms - seen.calls[call].took_us / 1000;
      if (left_ms * 9 / 10 > kBrief_ms) {
        all.faults.emplace_back(fault_of(brief, seen, call, targets)).for_ms = left_ms * 9 / 10;
      }
    }
    if (!all.faults.empty()) {
      aims.push_back(std::move(all));
    }
  } else if (!is_of_answer && limit_ms > 0 && limit_ms * 3 / 2 < fault.for_ms) {
    aims.push_back(holding_for(tried, limit_ms * 3 / 2, hold + " just beyond the time limit", 2));
  }
  const std::int64_t longer_ms =
      std::min(*std::ranges::upper_bound(kLadder_ms, fault.for_ms), targets.longest_hold.count());
  // Nobody reads an answer after the time limit, but a request still has its effect.
  const bool may_matter = limit_ms == 0 || (!is_of_answer && seen.access == Access::write);
  if (may_matter && longer_ms > fault.for_ms) {
    Aim first = tried;
    first.faults.resize(1);
    first.choices.resize(std::min<std::size_t>(first.choices.size(), 1));
    aims.push_back(holding_for(first, longer_ms, fmt::format("{} for {} s", hold, longer_ms / 1000),
                               targets.rank_of_a_rung));
  }
  return aims;
}

std::int64_t seconds_needed_by(const faults::Fault& fault, const Targets& targets) {
  for (const Service& service : targets.services) {
    for (const Misbehaviour& way : service.misbehaviours) {
      if (fault.kind == Kind::setting && fault.name == way.setting) {
        return fault.for_ms / 1000 + way.shows_within_s;
      }
    }
  }
  return repeats(fault) ? 0 : fault.for_ms / 1000;
}

std::string words_of(const Aim& aim, const Targets& targets) {
  const Site& site = aim.site;
  return fmt::format("{}: {} -> {} {}{}{}{}{}", aim.what, targets.services[site.caller].name,
                     targets.services[site.callee].name, site.operation,
                     site.writes.empty() ? "" : " of ", fmt::join(site.writes, " "),
                     site.serving.empty() ? "" : ", for ", site.serving);
}

}  // namespace aim
