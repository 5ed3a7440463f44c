#include "traces/search/aimed/lasting_states.h"

#include <algorithm>
#include <set>

#include "traces/search/aimed/actions.h"

namespace aim {
namespace {

using faults::Kind;

constexpr std::int64_t kLag_ms = 5000;  // beyond the usual periods of polling
constexpr int kRankOfAStandstill = 3;
constexpr int kRankOfAnEarlierStep = 2;  // of a payment, on the same link
constexpr int kRankOfAnUnseenLease = 2;

Action lasting(Kind kind, On on, std::int64_t length_ms) {
  return {.what = "",
          .ranks = {},
          .most_calls = 0,
          .moment = faults::CallMoment::request,
          .kind = kind,
          .on = on,
          .length_ms = length_ms};
}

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

// Other delays would move the calls that it is to meet.
Aim among_races(Aim aim, std::int64_t from_us) {
  aim.is_race = true;
  aim.from_us = from_us;
  aim.until_us = from_us + (aim.faults.front().for_ms * 1000);
  return aim;
}

void add_lagging_replicas(const Seen& seen, const Targets& targets, std::vector<Aim>& aims) {
  for (const SeenReplica& replica : seen.replicas) {
    const SeenSite& site = seen.sites[replica.site];
    const Service& copy = targets.services[site.site.callee];
    const Service& primary = targets.services[replica.primary];
    if (copy.takes(Kind::partition) || primary.takes(Kind::partition)) {
      faults::Fault lag =
          fault_of(lasting(Kind::degrade, On::callee, rest_of_run_ms(site, seen, targets)), site, 0,
                   targets);
      lag.peers = primary.machines;
      lag.extra_latency_ms = std::min(kLag_ms, targets.longest_hold.count());
      aims.push_back({.site = site.site, .what = "let the replica lag", .faults = {lag}});
    }
  }
}

// A worker is a server that nobody calls.
void add_standing_workers(const Seen& seen, const Targets& targets, std::vector<Aim>& aims) {
  std::set<std::size_t> left_out;
  for (const SeenSite& site : seen.sites) {
    left_out.insert(site.site.callee);
  }
  for (const SeenSite& site : seen.sites) {
    const Service& worker = targets.services[site.site.caller];
    if (left_out.insert(site.site.caller).second && !worker.is_client && !worker.is_provider &&
        worker.takes(Kind::pause) && !site.calls.front().is_late) {
      const Action pause = lasting(Kind::pause, On::caller, rest_of_run_ms(site, seen, targets));
      aims.push_back(among_races({.site = site.site,
                                  .what = "let the worker stand still",
                                  .rank = kRankOfAStandstill,
                                  .faults = {fault_of(pause, site, 0, targets)}},
                                 site.calls.front().at_us));
    }
  }
}

// Retries then fail already when they connect, which many programs take for a refusal.
void add_outages(const Seen& seen, const Targets& targets, std::vector<Aim>& aims) {
  std::set<std::pair<std::size_t, std::size_t>> links;
  for (const SeenSite& site : seen.sites) {
    const Action outage = lasting(Kind::partition, On::link, rest_of_run_ms(site, seen, targets));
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

// Those whose links to the provider may be clogged.
std::vector<std::string> machines_around(const Service& provider, const Targets& targets) {
  std::vector<std::string> machines;
  for (const Service& other : targets.services) {
    if (&other != &provider && (other.takes(Kind::partition) || provider.takes(Kind::partition))) {
      machines.insert(machines.end(), other.machines.begin(), other.machines.end());
    }
  }
  return machines;
}

// One aim for each step of a payment, up to its event. The last step before the event comes first,
// because a shop may still check the lease at the earlier ones. A call to the provider clogs all
// its links, so that retries and polls wait too. The event clogs only its own, so that polls
// overtake it.
//
// A lease need not show in any call, for instance if it is the default of a column. The clogs then
// last as long as they may.
void add_late_payments(const Seen& seen, const Targets& targets, std::vector<Aim>& aims) {
  const SeenLease lease = seen.lease.value_or(
      SeenLease{.lasts_ms = std::min(targets.longest_outage, targets.longest_hold).count()});
  std::vector<Aim> clogs;
  for (const SeenSite& site : seen.sites) {
    const Service& caller = targets.services[site.site.caller];
    const Service& callee = targets.services[site.site.callee];
    const auto call = std::ranges::find_if(
        site.calls, [&](const SeenCall& it) { return it.at_us > lease.first_us && !it.is_late; });
    if ((caller.is_provider || callee.is_provider) && site.access == Access::write &&
        (caller.takes(Kind::partition) || callee.takes(Kind::partition)) &&
        call != site.calls.end()) {
      const auto index = static_cast<std::size_t>(call - site.calls.begin());
      faults::Fault clog =
          fault_of(lasting(Kind::clog, On::link, lease.lasts_ms), site, index, targets);
      if (callee.is_provider) {
        clog.hosts = machines_around(callee, targets);
      }
      clogs.push_back(among_races({.site = site.site,
                                   .what = "let a lease end before the payment",
                                   .rank = seen.lease ? 0 : kRankOfAnUnseenLease,
                                   .faults = {clog}},
                                  call->at_us));
      if (caller.is_provider) {
        break;
      }
    }
  }
  const auto events = std::ranges::find_if(
      clogs, [&](const Aim& it) { return targets.services[it.site.caller].is_provider; });
  std::reverse(clogs.begin(), events);
  std::set<std::pair<std::size_t, std::size_t>> links;
  for (Aim& clog : clogs) {
    clog.rank +=
        links.emplace(clog.site.caller, clog.site.callee).second ? 0 : kRankOfAnEarlierStep;
  }
  std::ranges::move(clogs, std::back_inserter(aims));
}

}  // namespace

std::vector<Aim> aims_at_lasting_states(const Seen& seen, const Targets& targets) {
  std::vector<Aim> aims;
  add_lagging_replicas(seen, targets, aims);
  add_standing_workers(seen, targets, aims);
  add_outages(seen, targets, aims);
  add_late_payments(seen, targets, aims);
  return aims;
}

}  // namespace aim
