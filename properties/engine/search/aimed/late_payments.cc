#include "properties/engine/search/aimed/late_payments.h"

#include <algorithm>
#include <optional>
#include <ranges>
#include <set>
#include <utility>

#include "properties/engine/search/aimed/actions.h"

namespace aim {
namespace {

using faults::Kind;

// A long outage disturbs all requests. A mistake that a short fault shows too is explained better
// by that one, so the most promising short faults come first.
constexpr int kRankOfALatePayment = 1;
constexpr int kRankOfAnEarlierStep = 2;  // of a payment, on the same link
constexpr int kRankOfAnUnseenLease = 2;
constexpr std::int64_t kForLateClients_ms = 3000;  // from the return of the clients to the payment

class LatePayments {
 public:
  // A lease need not show in any call, for instance if it is the default of a column. The delays
  // then last as long as they may, and no client would wait for their end.
  LatePayments(const Seen& seen, const Targets& targets)
      : seen_(seen),
        targets_(targets),
        lease_(seen.lease.value_or(SeenLease{.lasts_ms = targets.longest_outage.count()})),
        late_client_(seen.lease ? middle_write_of_clients() : std::nullopt) {}

  // The last step before the event comes first, because a shop may still check the lease at the
  // earlier ones.
  std::vector<Aim> aims() const {
    std::vector<Place> steps = steps_up_to_event();
    const bool has_event = !steps.empty() && caller_of(site_of(steps.back())).is_provider;
    std::reverse(steps.begin(), steps.end() - (has_event ? 1 : 0));
    std::vector<Aim> aims;
    std::set<std::pair<std::size_t, std::size_t>> links;
    for (const Place& step : steps) {
      const Site& site = site_of(step).site;
      const bool is_last_on_link = links.emplace(site.caller, site.callee).second;
      aims.push_back(aim_at(step, "let a lease end before the payment", {clog_at(step)}));
      aims.back().rank += is_last_on_link ? 0 : kRankOfAnEarlierStep;
      if (&step == &steps.front() && !caller_of(site_of(step)).is_provider) {
        aims.push_back(aim_at(step, "hold the payments until a lease has ended", holds_from(step)));
      }
    }
    return aims;
  }

 private:
  const SeenSite& site_of(const Place& it) const { return seen_.sites[it.site]; }
  std::int64_t time_us(const Place& it) const { return site_of(it).calls[it.call].at_us; }
  const Service& caller_of(const SeenSite& it) const { return targets_.services[it.site.caller]; }
  const Service& callee_of(const SeenSite& it) const { return targets_.services[it.site.callee]; }
  bool may_delay_write(const SeenSite& it) const {
    return it.access == Access::write && is_allowed(hold_for(0), it, targets_);
  }

  std::optional<Place> middle_write_of_clients() const {
    std::vector<Place> writes;
    for (std::size_t i = 0; i < seen_.sites.size(); ++i) {
      const SeenSite& site = seen_.sites[i];
      const bool counts =
          caller_of(site).is_client && !callee_of(site).is_provider && may_delay_write(site);
      for (std::size_t call = 0; counts && call < site.calls.size(); ++call) {
        writes.push_back({.site = i, .call = call});
      }
    }
    std::ranges::stable_sort(writes, {}, [this](const Place& it) { return time_us(it); });
    return writes.empty() ? std::nullopt : std::optional(writes[writes.size() / 2]);
  }

  // Of each site, the first call after the lease was set.
  std::vector<Place> steps_up_to_event() const {
    std::vector<Place> steps;
    for (std::size_t i = 0; i < seen_.sites.size(); ++i) {
      const SeenSite& site = seen_.sites[i];
      const auto call = std::ranges::find_if(site.calls, [this](const SeenCall& it) {
        return it.at_us > lease_.first_us && !it.is_late;
      });
      if ((caller_of(site).is_provider || callee_of(site).is_provider) && may_delay_write(site) &&
          call != site.calls.end()) {
        steps.push_back({.site = i, .call = static_cast<std::size_t>(call - site.calls.begin())});
        if (caller_of(site).is_provider) {
          break;
        }
      }
    }
    return steps;
  }

  // Null: the call comes after the clients are kept away, or may not be delayed for so long.
  std::optional<std::int64_t> beyond_late_clients_ms(const Place& call) const {
    if (!late_client_ || time_us(call) >= time_us(*late_client_)) {
      return std::nullopt;
    }
    const std::int64_t length_ms =
        ((time_us(*late_client_) - time_us(call)) / 1000) + lease_.lasts_ms + kForLateClients_ms;
    return length_ms <= targets_.longest_hold.count() ? std::optional(length_ms) : std::nullopt;
  }

  std::int64_t delay_ms(const Place& call) const {
    return beyond_late_clients_ms(call).value_or(lease_.lasts_ms);
  }

  // A call to the provider clogs all its links, so that retries and polls wait too. The event clogs
  // only its own, so that polls overtake it.
  faults::Fault clog_at(const Place& step) const {
    const SeenSite& site = site_of(step);
    const Service& callee = callee_of(site);
    faults::Fault clog =
        fault_of(action_of(Kind::clog, On::link, delay_ms(step)), site, step.call, targets_);
    if (callee.is_provider) {
      clog.hosts.clear();
      for (const Service& other : targets_.services) {
        if (&other != &callee && (other.takes(Kind::partition) || callee.takes(Kind::partition))) {
          clog.hosts.insert(clog.hosts.end(), other.machines.begin(), other.machines.end());
        }
      }
    }
    return clog;
  }

  // The provider stays in reach, because a shop may ask it before it ends a lease.
  std::vector<faults::Fault> holds_from(const Place& first) const {
    constexpr std::size_t kMostHolds = 6;
    const SeenSite& site = site_of(first);
    std::vector<faults::Fault> holds;
    for (Place it = first; it.call < site.calls.size() && holds.size() < kMostHolds; ++it.call) {
      if (!beyond_late_clients_ms(first) || beyond_late_clients_ms(it)) {
        holds.push_back(fault_of(hold_for(delay_ms(it)), site, it.call, targets_));
      }
    }
    return holds;
  }

  // The clog is timed from the step of the payment, not tied to a call of the clients, because
  // delayed payments change which requests the clients send.
  faults::Fault clog_of_clients(const Place& client, const Place& step) const {
    faults::Fault clog = fault_of(action_of(Kind::clog, On::link, lease_.lasts_ms), site_of(client),
                                  client.call, targets_);
    faults::AtCall& at_call = clog.at_call.emplace(at_call_of(site_of(step), step.call, targets_));
    at_call.after_us = time_us(client) - time_us(step);
    return clog;
  }

  Aim aim_at(const Place& step, const char* what, std::vector<faults::Fault> faults) const {
    Aim aim{.site = site_of(step).site,
            .what = what,
            .rank = seen_.lease ? kRankOfALatePayment : kRankOfAnUnseenLease,
            .faults = std::move(faults)};
    if (late_client_ && beyond_late_clients_ms(step)) {
      aim.faults.push_back(clog_of_clients(*late_client_, step));
      aim.supporting = 1;
    }
    return among_races(std::move(aim), time_us(step));
  }

  const Seen& seen_;
  const Targets& targets_;
  const SeenLease lease_;
  const std::optional<Place> late_client_;  // the call from which on the clients are kept away
};

}  // namespace

std::vector<Aim> aims_at_late_payments(const Seen& seen, const Targets& targets) {
  return LatePayments(seen, targets).aims();
}

}  // namespace aim
