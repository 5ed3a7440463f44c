#include "traces/search/aimed/race_finder.h"

#include <algorithm>
#include <map>
#include <set>
#include <span>
#include <tuple>

#include "traces/calls/footprints.h"
#include "traces/search/aimed/flows.h"

namespace aim {
namespace {

using calls::Call;
using calls::Footprint;
using calls::Mode;
using calls::Touch;
using RaceKind = SeenRace::Kind;

constexpr std::size_t kMostLaterCalls = 2000;  // that are compared with one call
constexpr std::int64_t kOvertakingEvent_us = 2'000'000;

class RaceFinder {
 public:
  RaceFinder(const std::vector<Call>& calls, const std::vector<PlacedCall>& placed,
             const std::vector<SeenSite>& sites, const Targets& targets)
      : calls_(calls),
        placed_(placed),
        sites_(sites),
        targets_(targets),
        footprints_(calls),
        flows_(calls) {
    for (const PlacedCall& it : placed) {
      by_flow_[flows_.of(it.call)].push_back(it);
      if (calls[it.call].is_at_store() && !footprints_.of(it.call).empty()) {
        at_stores_.push_back(it);
      }
      if (calls[it.call].protocol == calls::Protocol::unknown) {
        with_undecoded_calls_.insert(sites[it.site].site.callee);
      }
    }
  }

  std::vector<SeenRace> find() {
    for (std::size_t i = 0; i < at_stores_.size(); ++i) {
      const PlacedCall& own = at_stores_[i];
      const auto later = std::span(at_stores_).subspan(i + 1);
      const auto near = later.first(std::min(later.size(), kMostLaterCalls));
      if (is_plain_read(footprint_of(own))) {
        delay_read(own, near);
      } else if (can_be_overtaken(own)) {
        delay_write(own, near);
      }
    }
    for (const std::size_t service : with_undecoded_calls_) {
      delay_undecoded(service);
    }
    std::vector<SeenRace> all;
    all.reserve(races_.size());
    for (auto& [key, race] : races_) {
      all.push_back(std::move(race));
    }
    return all;
  }

 private:
  const Call& call_of(const PlacedCall& it) const { return calls_[it.call]; }
  const Footprint& footprint_of(const PlacedCall& it) { return footprints_.of(it.call); }
  std::int64_t between_us(const PlacedCall& earlier, const PlacedCall& later) const {
    return call_of(later).request_transfer.sent_us - call_of(earlier).request_transfer.sent_us;
  }
  bool can_wait_for(const PlacedCall& own, const PlacedCall& other) const {
    return flows_.of(own.call) != flows_.of(other.call) &&
           std::chrono::microseconds(between_us(own, other)) < targets_.longest_hold;
  }

  // While SQLite waits to commit, it lets nobody read.
  bool can_be_overtaken(const PlacedCall& it) {
    const Call& call = call_of(it);
    return changes_data(footprint_of(it)) && !(call.protocol == calls::Protocol::sqlite &&
                                               call.request.operation.starts_with("commit"));
  }

  // The request for which the call is made. Null: there is none at a site.
  const PlacedCall* parent_of(const PlacedCall& it) const {
    const std::size_t parent = call_of(it).parent;
    const auto found = std::ranges::lower_bound(placed_, parent, {}, &PlacedCall::call);
    return found != placed_.end() && found->call == parent ? &*found : nullptr;
  }
  const Service& caller_of(const PlacedCall& it) const {
    return targets_.services[sites_[it.site].site.caller];
  }

  // The earlier reads of its flow that concern what it changes.
  std::vector<PlacedCall> checks_before(const PlacedCall& write) {
    std::vector<PlacedCall> checks = by_flow_.at(flows_.of(write.call));
    std::erase_if(checks, [&](const PlacedCall& it) {
      return it.call >= write.call || !call_of(it).is_at_store() ||
             !is_plain_read(footprint_of(it)) ||
             !looks_at_changes(footprint_of(it), footprint_of(write));
    });
    return checks;
  }

  RaceKind kind_of(const PlacedCall& write, const std::vector<PlacedCall>& checks,
                   const PlacedCall& other) {
    const auto has_check = [&](const auto& test) { return std::ranges::any_of(checks, test); };
    // Each read of SQLite looks the same, so there only the site tells something.
    const bool is_lock = call_of(other).protocol == calls::Protocol::sqlite;
    if (has_check([&](const PlacedCall& it) {
          return is_lock ? it.site == other.site : call_of(it).request == call_of(other).request;
        })) {
      return RaceKind::stale_check;
    }
    const PlacedCall* const parent = parent_of(other);
    if (parent != nullptr && caller_of(*parent).is_provider && is_plain_read(footprint_of(other)) &&
        between_us(write, other) < kOvertakingEvent_us && follows_payment(write)) {
      return RaceKind::early_event;
    }
    if (has_check([&](const PlacedCall& it) { return it.site == other.site; })) {
      return RaceKind::similar_check;
    }
    return names_data(footprint_of(write)) || names_data(footprint_of(other)) ? RaceKind::late_write
                                                                              : RaceKind::unknown;
  }

  bool follows_payment(const PlacedCall& write) const {
    return std::ranges::any_of(by_flow_.at(flows_.of(write.call)), [&](const PlacedCall& it) {
      return it.call < write.call && targets_.services[sites_[it.site].site.callee].is_provider;
    });
  }

  // Only the first rival of each site and kind counts for one call.
  void add(RaceKind kind, const PlacedCall& delayed, const PlacedCall& rival) {
    SeenRace& race = races_[{kind, delayed.site, rival.site}];
    if (!race.delays.empty() && race.delays.back().call >= delayed.number) {
      return;
    }
    race.kind = kind;
    race.site = delayed.site;
    race.rival = rival.site;
    race.has_later_commit = std::ranges::count(footprint_of(delayed), Mode::lock, &Touch::mode) > 0;
    race.delays.push_back({.call = delayed.number,
                           .until_rival_us = between_us(delayed, rival),
                           .rival_call = rival.number});
  }

  void delay_read(const PlacedCall& read, std::span<const PlacedCall> later) {
    for (const PlacedCall& other : later) {
      if (can_wait_for(read, other) &&
          conflict(footprint_of(read), footprint_of(other), calls::Grain::rows)) {
        add(RaceKind::late_read, read, other);
      }
    }
  }

  void delay_write(const PlacedCall& write, std::span<const PlacedCall> later) {
    const std::vector<PlacedCall> checks = checks_before(write);
    for (const PlacedCall& other : later) {
      if (can_wait_for(write, other) &&
          looks_at_changes(footprint_of(other), footprint_of(write))) {
        add(kind_of(write, checks, other), write, other);
        delay_equal_check(checks, other);
      }
    }
    if (checks.empty() || call_of(checks.back()).parent != call_of(write).parent) {
      return;
    }
    if (const PlacedCall* const request = parent_of(write)) {
      add(RaceKind::duplicate, write, *request);
    }
    stretch_window(checks.back(), write);
  }

  // An exchange that is not decoded conflicts with each call to its service.
  void delay_undecoded(std::size_t service) {
    std::vector<PlacedCall> all = placed_;
    std::erase_if(all,
                  [&](const PlacedCall& it) { return sites_[it.site].site.callee != service; });
    const auto is_undecoded = [this](const PlacedCall& it) {
      return call_of(it).protocol == calls::Protocol::unknown;
    };
    for (std::size_t i = 0; i < all.size(); ++i) {
      const auto later = std::span(all).subspan(i + 1);
      for (const PlacedCall& other : later.first(std::min(later.size(), kMostLaterCalls))) {
        if ((is_undecoded(all[i]) || is_undecoded(other)) && can_wait_for(all[i], other)) {
          add(RaceKind::undecoded, all[i], other);
        }
      }
    }
  }

  // A delayed write may already have locks or unique values that keep the rival out. A delayed
  // answer has none.
  void delay_equal_check(const std::vector<PlacedCall>& checks, const PlacedCall& other) {
    const auto check = std::find_if(checks.rbegin(), checks.rend(), [&](const PlacedCall& it) {
      return call_of(it).is_to_database() && call_of(it).request == call_of(other).request;
    });
    if (check != checks.rend()) {
      add(RaceKind::stale_answer, *check, other);
    }
  }

  // A background job acts when its time has come, and no run without faults shows when that is.
  // So a call to another service, between the check and the write, is delayed for long. The job can
  // still reach the database meanwhile.
  void stretch_window(const PlacedCall& check, const PlacedCall& write) {
    const auto job = std::ranges::find_if(at_stores_, [&](const PlacedCall& it) {
      return call_of(it).parent == calls::kNone && !caller_of(it).is_client &&
             looks_at_changes(footprint_of(check), footprint_of(it));
    });
    const std::vector<PlacedCall>& own = by_flow_.at(flows_.of(write.call));
    const auto between = std::ranges::find_if(own, [&](const PlacedCall& it) {
      return it.call > check.call && it.call < write.call && !call_of(it).is_at_store();
    });
    if (job != at_stores_.end() && between != own.end()) {
      add(RaceKind::background_job, *between, *job);
    }
  }

  const std::vector<Call>& calls_;
  const std::vector<PlacedCall>& placed_;
  const std::vector<SeenSite>& sites_;
  const Targets& targets_;
  calls::Footprints footprints_;
  const Flows flows_;
  std::vector<PlacedCall> at_stores_;           // that touch data
  std::set<std::size_t> with_undecoded_calls_;  // callees, in Targets::services
  std::map<Flows::Id, std::vector<PlacedCall>> by_flow_;
  std::map<std::tuple<RaceKind, std::size_t, std::size_t>, SeenRace> races_;  // also by both sites
};

}  // namespace

std::vector<SeenRace> find_races(const std::vector<Call>& calls,
                                 const std::vector<PlacedCall>& placed,
                                 const std::vector<SeenSite>& sites, const Targets& targets) {
  return RaceFinder(calls, placed, sites, targets).find();
}

}  // namespace aim
