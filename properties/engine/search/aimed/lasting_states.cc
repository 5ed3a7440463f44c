#include "properties/engine/search/aimed/lasting_states.h"

#include <algorithm>
#include <iterator>
#include <set>
#include <utility>

#include "properties/engine/search/aimed/actions.h"

namespace aim {
namespace {

using faults::Kind;

constexpr std::int64_t kLag_ms = 5000;          // beyond the usual periods of polling
constexpr std::int64_t kCacheOutage_ms = 5000;  // beyond the usual retries of a cache's client
constexpr int kRankOfAStandstill = 3;

// From the first call of the site until the last one of any.
std::int64_t rest_of_run_ms(const SeenSite& from, const Seen& seen, const Targets& targets) {
  std::int64_t last_us = 0;
  for (const SeenSite& site : seen.sites) {
    for (const SeenCall& call : site.calls) {
      last_us = std::max(last_us, call.is_late ? 0 : call.at_us);
    }
  }
  return std::min(((last_us - from.calls.front().at_us) / 1000) + 1,
                  targets.longest_outage.count());
}

void add_lagging_replicas(const Seen& seen, const Targets& targets, std::vector<Aim>& aims) {
  for (const SeenReplica& replica : seen.replicas) {
    const SeenSite& site = seen.sites[replica.site];
    const Service& copy = targets.services[site.site.callee];
    const Service& primary = targets.services[replica.primary];
    if (copy.takes(Kind::partition) || primary.takes(Kind::partition)) {
      faults::Fault lag =
          fault_of(action_of(Kind::degrade, On::callee, rest_of_run_ms(site, seen, targets)), site,
                   0, targets);
      lag.peers = primary.machines;
      lag.extra_latency_ms = std::min(kLag_ms, targets.longest_hold.count());
      aims.push_back({.site = site.site, .what = "let the replica lag", .faults = {lag}});
    }
  }
}

// A worker is a server that nobody calls.
std::vector<Aim> standing_workers(const Seen& seen, const Targets& targets) {
  std::vector<Aim> aims;
  std::set<std::size_t> left_out;
  for (const SeenSite& site : seen.sites) {
    left_out.insert(site.site.callee);
  }
  for (const SeenSite& site : seen.sites) {
    const Service& worker = targets.services[site.site.caller];
    if (left_out.insert(site.site.caller).second && !worker.is_client && !worker.is_provider &&
        worker.takes(Kind::pause) && !site.calls.front().is_late) {
      const Action pause = action_of(Kind::pause, On::caller, rest_of_run_ms(site, seen, targets));
      aims.push_back(among_races({.site = site.site,
                                  .what = "let the worker stand still",
                                  .rank = kRankOfAStandstill,
                                  .faults = {fault_of(pause, site, 0, targets)}},
                                 site.calls.front().at_us));
    }
  }
  return aims;
}

// A worker that polls the provider learns of an event before the delayed webhook arrives, which
// hides the delay. So this aim pauses that worker too.
void add_late_events_without_polls(const Seen& seen, const Targets& targets,
                                   std::vector<Aim>& aims) {
  const auto polls = [&](const Aim& standstill) {
    return std::ranges::any_of(seen.sites, [&](const SeenSite& it) {
      return it.site.caller == standstill.site.caller && it.access == Access::read &&
             targets.services[it.site.callee].is_provider;
    });
  };
  const auto events = std::ranges::find_if(
      seen.sites, [&](const SeenSite& it) { return targets.services[it.site.caller].is_provider; });
  const std::vector<Aim> standstills = standing_workers(seen, targets);
  const auto standstill = std::ranges::find_if(standstills, polls);
  if (events == seen.sites.end() || standstill == standstills.end()) {
    return;
  }
  for (Aim late : aims_at(*events, targets)) {
    if (late.what == kOneEventOfEachKindLate) {
      late.what += ", while the worker stands still";
      late.rank = kRankOfAStandstill - 1;
      late.choices.clear();
      late.faults.push_back(standstill->faults.front());
      late.supporting = 1;
      aims.push_back(among_races(std::move(late), standstill->from_us));
      aims.back().until_us = standstill->until_us;
    }
  }
}

// Retries then fail already when they connect, which many programs take for a refusal.
void add_outages(const Seen& seen, const Targets& targets, std::vector<Aim>& aims) {
  std::set<std::pair<std::size_t, std::size_t>> links;
  for (const SeenSite& site : seen.sites) {
    const Action outage = action_of(Kind::partition, On::link, rest_of_run_ms(site, seen, targets));
    if (is_to_outside_service(site, targets) && !site.calls.front().is_late &&
        is_allowed(outage, site, targets) &&
        links.emplace(site.site.caller, site.site.callee).second) {
      aims.push_back(among_races({.site = site.site,
                                  .what = "cut off the callee for the rest of the run",
                                  .rank = site.site.serving.empty() ? 1 : kRankOfAStandstill,
                                  .faults = {fault_of(outage, site, 0, targets)}},
                                 site.calls.front().at_us));
    }
  }
}

// Programs often handle a timeout apart from a lost connection. Long delays are slow to get their
// turn, so this one run has one at each write to another service. It strikes the last call of each
// site, on which the fewest others depend.
void add_timeouts(const Seen& seen, const Targets& targets, std::vector<Aim>& aims) {
  Action hold = hold_for(kLong_ms);
  hold.moment = faults::CallMoment::answer;
  Aim aim{.site = {}, .what = "let each kind of outside write time out", .faults = {}};
  for (const SeenSite& site : seen.sites) {
    const auto last = std::find_if(site.calls.rbegin(), site.calls.rend(), [](const SeenCall& it) {
      return !it.is_late && it.took_us >= 0;
    });
    if (is_to_outside_service(site, targets) && site.access == Access::write &&
        is_allowed(hold, site, targets) && last != site.calls.rend()) {
      aim.site = aim.faults.empty() ? site.site : aim.site;
      aim.faults.push_back(
          fault_of(hold, site, static_cast<std::size_t>(site.calls.rend() - last) - 1, targets));
    }
  }
  if (aim.faults.size() > 1) {  // otherwise it is the usual aim of that site
    aims.push_back(among_races(std::move(aim), 0));
    aims.back().until_us = INT64_MAX;
  }
}

// The partition fails the retries. It alone would not do: TCP delivers the first request
// afterwards. Nor would a crash, which may empty the cache.
void add_stale_caches(const Seen& seen, const Targets& targets, std::vector<Aim>& aims) {
  const Action outage = action_of(Kind::partition, On::link, kCacheOutage_ms);
  Action loss = action_of(Kind::call_error, On::call, 1);
  loss.effect = faults::CallEffect::lose;
  for (const Place& last : seen.last_invalidations) {
    const SeenSite& site = seen.sites[last.site];
    if (is_allowed(outage, site, targets) && is_allowed(loss, site, targets)) {
      Aim aim{.site = site.site,
              .what = "let the cache keep what it has",
              .rank = 1,
              .faults = {fault_of(outage, site, last.call, targets),
                         fault_of(loss, site, last.call, targets)}};
      // So faults last until that call, even if a worker makes it after the clients have ended.
      aim.choices = {{choice_of(site.calls[last.call])}};
      aim.choices.front().front().is_planned = true;
      aims.push_back(among_races(std::move(aim), site.calls[last.call].at_us));
    }
  }
}

}  // namespace

std::vector<Aim> aims_at_lasting_states(const Seen& seen, const Targets& targets) {
  std::vector<Aim> aims;
  add_lagging_replicas(seen, targets, aims);
  std::ranges::move(standing_workers(seen, targets), std::back_inserter(aims));
  add_late_events_without_polls(seen, targets, aims);
  add_outages(seen, targets, aims);
  add_timeouts(seen, targets, aims);
  add_stale_caches(seen, targets, aims);
  return aims;
}

}  // namespace aim
