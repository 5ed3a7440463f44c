#include "properties/engine/search/aimed/race_finder.h"

#include <algorithm>
#include <map>
#include <ranges>
#include <set>
#include <span>
#include <tuple>
#include <utility>

#include "properties/engine/search/aimed/evidence.h"

namespace aim {
namespace {

using calls::Call;
using calls::Footprint;
using calls::Mode;
using calls::Touch;
using RaceKind = SeenRace::Kind;

constexpr std::size_t kMostLaterCalls = 2000;  // that are compared with one call
constexpr std::int64_t kOvertakingEvent_us = 2'000'000;
// The delay of a commit may move the later row behind the poll that was to pass both.
constexpr std::int64_t kLaterPoll_us = 3'000'000;
// A client may go on with further requests, such as the checkout after the cart.
constexpr std::int64_t kRestOfFlow_us = 500'000;

class RaceFinder {
 public:
  explicit RaceFinder(RunCalls& run) : run_(run), evidence_(run) {
    std::set<std::size_t> databases;
    std::set<std::pair<std::size_t, std::size_t>> undecoded_links;
    for (const PlacedCall& it : run.in_time()) {
      if (call_of(it).is_to_database()) {
        databases.insert(run.site_of(it).callee);
      }
      by_flow_[run.flow_of(it)].push_back(it);
      if (call_of(it).is_at_store() && !footprint_of(it).empty()) {
        at_stores_.push_back(it);
      }
      if (call_of(it).protocol == calls::Protocol::unknown) {
        undecoded_links.emplace(run.site_of(it).caller, run.site_of(it).callee);
      }
    }
    // What one database sends to another is replication.
    for (const auto& [caller, callee] : undecoded_links) {
      if (!databases.contains(caller)) {
        with_undecoded_calls_.insert(callee);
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
    std::set<std::size_t> polling_sites;
    for (const PlacedCall& it : at_stores_) {
      if (has_cursor(it) && polling_sites.insert(it.site).second) {
        delay_behind_cursor(it);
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
  const Call& call_of(const PlacedCall& it) const { return run_.call_of(it); }
  const Footprint& footprint_of(const PlacedCall& it) { return run_.footprint_of(it); }
  bool can_wait_for(const PlacedCall& own, const PlacedCall& other) const {
    return run_.flow_of(own) != run_.flow_of(other) &&
           std::chrono::microseconds(run_.between_us(own, other)) < run_.targets().longest_hold;
  }

  // While SQLite waits to commit, it lets nobody read.
  bool can_be_overtaken(const PlacedCall& it) {
    const Call& call = call_of(it);
    return changes_data(footprint_of(it)) && !run_.changes_of(it).empty() &&
           !(call.protocol == calls::Protocol::sqlite &&
             call.request.operation.starts_with("commit"));
  }

  // The earlier reads of its flow that concern what it changes.
  std::vector<PlacedCall> checks_before(const PlacedCall& write) {
    std::vector<PlacedCall> checks = by_flow_.at(run_.flow_of(write));
    std::erase_if(checks, [&](const PlacedCall& it) {
      return it.call >= write.call || !call_of(it).is_at_store() ||
             !is_plain_read(footprint_of(it)) || !evidence_.can_see(it, write);
    });
    return checks;
  }

  bool is_early_event(const PlacedCall& write, const PlacedCall& other) {
    const auto is_payment = [&](const PlacedCall& it) {
      return it.call < write.call && run_.callee_of(it).is_provider;
    };
    return run_.caller_of(run_.root_of(other)).is_provider && is_plain_read(footprint_of(other)) &&
           run_.between_us(write, other) < kOvertakingEvent_us &&
           std::ranges::any_of(by_flow_.at(run_.flow_of(write)), is_payment);
  }

  // Only the first rival of each site and kind counts for one call.
  void add(RaceKind kind, const PlacedCall& delayed, const PlacedCall& rival,
           bool has_evidence = false) {
    SeenRace& race = races_[{kind, delayed.site, rival.site, has_evidence}];
    if (!race.delays.empty() && race.delays.back().call >= delayed.number) {
      return;
    }
    race.kind = kind;
    race.site = delayed.site;
    race.rival = rival.site;
    race.has_evidence = has_evidence;
    race.has_later_commit = std::ranges::count(footprint_of(delayed), Mode::lock, &Touch::mode) > 0;
    race.delays.push_back(delay_until(run_, delayed, rival));
    race.delays.back().until_rival_us += kind == RaceKind::passed_by_cursor ? kLaterPoll_us : 0;
  }

  void delay_read(const PlacedCall& read, std::span<const PlacedCall> later) {
    for (const PlacedCall& other : later) {
      if (can_wait_for(read, other) &&
          conflict(footprint_of(read), footprint_of(other), calls::Grain::rows) &&
          evidence_.may_read_columns_of(read, other)) {
        add(RaceKind::late_read, read, other);
      }
    }
  }

  // A job that reads the row of a request has mostly been started by that request. The jobs of one
  // machine mostly run one after the other.
  bool are_peers(const PlacedCall& check, const PlacedCall& other) const {
    return run_.parent_of(other) != nullptr || run_.caller_of(other).is_client ||
           (check.site == other.site && call_of(check).caller != call_of(other).caller);
  }

  // A delayed write may already have locks or unique values that keep the rival out. So the answer
  // to its check is delayed too, which has none.
  void add_race(const PlacedCall& write, const std::vector<PlacedCall>& checks,
                const PlacedCall& other) {
    // Each read of SQLite looks the same, so there only the site tells something.
    const bool is_lock = call_of(other).protocol == calls::Protocol::sqlite;
    const auto equal = std::find_if(checks.rbegin(), checks.rend(), [&](const PlacedCall& it) {
      return is_lock ? it.site == other.site : call_of(it).request == call_of(other).request;
    });
    const bool can_overtake = !evidence_.follows_from(write, other);
    if (equal != checks.rend()) {
      const bool has_evidence = can_overtake && are_peers(*equal, other) &&
                                (is_lock || call_of(*equal).answer != call_of(other).answer);
      add(RaceKind::stale_check, write, other, has_evidence);
      if (!is_lock) {
        add(RaceKind::stale_answer, *equal, other, has_evidence);
      }
    } else if (can_overtake && evidence_.would_overwrite(write, other)) {
      add(RaceKind::blind_write, write, other, true);
    } else if (can_overtake && is_early_event(write, other)) {
      add(RaceKind::early_event, write, other, true);
    } else if (can_overtake && evidence_.has_stopped(write, other)) {
      add(RaceKind::other_check, write, other, true);
      const auto check = std::find_if(checks.rbegin(), checks.rend(), [&](const PlacedCall& it) {
        return call_of(it).is_to_database() && evidence_.name_the_same_data(it, other);
      });
      if (check != checks.rend()) {
        add(RaceKind::other_answer, *check, other, true);
      }
    } else if (std::ranges::count(checks, other.site, &PlacedCall::site) > 0) {
      add(RaceKind::similar_check, write, other);
    } else {
      const bool names = names_data(footprint_of(write)) || names_data(footprint_of(other));
      add(names ? RaceKind::late_write : RaceKind::unknown, write, other);
    }
  }

  // A rival that has passed the same check before the write may only have been stopped by meeting
  // it, for instance at a unique key. So it waits after its last such check, until the write is
  // over.
  void separate_rival(const PlacedCall& write, const std::vector<PlacedCall>& checks) {
    for (const PlacedCall& check : checks | std::views::reverse) {
      for (auto other = std::ranges::upper_bound(at_stores_, check.call, {}, &PlacedCall::call);
           other->call < write.call; ++other) {
        if (call_of(check).is_to_database() && call_of(check).request == call_of(*other).request &&
            can_wait_for(*other, write) && are_peers(check, *other)) {
          add(RaceKind::stale_answer, *other, write, true);
          return;
        }
      }
    }
  }

  void add_unlocked_checks(const PlacedCall& write, const std::vector<PlacedCall>& checks) {
    for (const PlacedCall& check : checks) {
      const auto is_rival = [&](const PlacedCall& it) {
        return it.site == check.site && it.call > check.call && can_wait_for(check, it) &&
               evidence_.name_the_same_data(check, it) && !evidence_.follows_from(write, it);
      };
      const auto rival = std::ranges::find_if(at_stores_, is_rival);
      if (call_of(check).is_to_database() && rival != at_stores_.end() &&
          !evidence_.is_guarded(check, *rival)) {
        add(RaceKind::unlocked_check, check, *rival, true);
      }
    }
  }

  void delay_write(const PlacedCall& write, std::span<const PlacedCall> later) {
    std::vector<PlacedCall> checks = checks_before(write);
    for (const PlacedCall& other : later) {
      if (can_wait_for(write, other) && evidence_.can_see(other, write)) {
        add_race(write, checks, other);
      }
    }
    if (run_.is_effect(write)) {
      separate_rival(write, checks);
    }
    std::erase_if(
        checks, [&](const PlacedCall& it) { return call_of(it).parent != call_of(write).parent; });
    if (checks.empty()) {
      return;
    }
    if (run_.parent_of(write) != nullptr && run_.is_effect(write)) {
      add_unlocked_checks(write, checks);
    }
    if (run_.parent_of(write) != nullptr) {
      add(RaceKind::duplicate, write, run_.root_of(write));
      if (call_of(checks.front()).is_to_database() && run_.is_effect(write)) {
        add(RaceKind::duplicate_answer, checks.front(), run_.root_of(write));
      }
    }
    stretch_window(checks.back(), write);
  }

  // A job asks for the rows beyond an id or a time.
  bool has_cursor(const PlacedCall& it) {
    const calls::Request& request = call_of(it).request;
    return run_.site_of(it).serving.empty() && !run_.caller_of(it).is_client &&
           request.only_reads() && request.operation.find(" >") != std::string::npos;
  }

  // Whether both transactions update the same row.
  bool would_wait_for_locks(const PlacedCall& waiter, const PlacedCall& holder) {
    const auto updates_of = [this](const PlacedCall& commit) {
      std::vector<PlacedCall> updates = run_.changes_of(commit);
      std::erase_if(updates, [this](const PlacedCall& it) {
        return std::ranges::any_of(footprint_of(it), &Touch::inserts);
      });
      return updates;
    };
    const auto meet = [this](const PlacedCall& a, const PlacedCall& b) {
      return evidence_.name_the_same_data(a, b);
    };
    const std::vector<PlacedCall> wanted = updates_of(waiter);
    return std::ranges::find_first_of(wanted, updates_of(holder), meet) != wanted.end();
  }

  // Ids and times are drawn before the commit. So a cursor may pass a row that is not yet visible,
  // when a later row is. Of each site, this takes the commit that has to wait least for those two.
  void delay_behind_cursor(const PlacedCall& first_poll) {
    std::vector<PlacedCall> commits;
    std::map<std::size_t, PlacedCall> overtaken;                    // since the last poll, by site
    std::map<std::size_t, std::pair<PlacedCall, PlacedCall>> best;  // the commit and the poll
    for (const PlacedCall& it : at_stores_) {
      if (it.site == first_poll.site) {
        for (const auto& [site, commit] : std::exchange(overtaken, {})) {
          auto& known = best.try_emplace(site, commit, it).first->second;
          if (run_.between_us(commit, it) < run_.between_us(known.first, known.second)) {
            known = {commit, it};
          }
        }
      } else if (run_.parent_of(it) != nullptr && run_.is_effect(it) &&
                 evidence_.can_see(first_poll, it)) {
        for (const PlacedCall& earlier : commits) {
          if (can_wait_for(earlier, it) && !evidence_.follows_from(earlier, it) &&
              !would_wait_for_locks(it, earlier)) {
            overtaken[earlier.site] = earlier;
          }
        }
        commits.push_back(it);
      }
    }
    for (const auto& [site, pair] : best) {
      if (can_wait_for(pair.first, pair.second)) {
        add(RaceKind::passed_by_cursor, pair.first, pair.second, true);
      }
    }
  }

  // An exchange that is not decoded conflicts with each call to its service.
  void delay_undecoded(std::size_t service) {
    std::vector<PlacedCall> all;
    std::ranges::copy_if(run_.in_time(), std::back_inserter(all),
                         [&](const PlacedCall& it) { return run_.site_of(it).callee == service; });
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

  // A background job acts when its time has come, and no run without faults shows when that is.
  // So a call to another service, between the check and the write, is delayed for long. The job can
  // still reach the database meanwhile.
  void stretch_window(const PlacedCall& check, const PlacedCall& write) {
    const auto job = std::ranges::find_if(at_stores_, [&](const PlacedCall& it) {
      return call_of(it).parent == calls::kNone && !run_.caller_of(it).is_client &&
             looks_at_changes(footprint_of(check), footprint_of(it));
    });
    const std::vector<PlacedCall>& own = by_flow_.at(run_.flow_of(write));
    const auto between = std::ranges::find_if(own, [&](const PlacedCall& it) {
      return it.call > check.call && it.call < write.call && !call_of(it).is_at_store();
    });
    if (job != at_stores_.end() && between != own.end()) {
      add(RaceKind::background_job, *between, *job);
    }
  }

  RunCalls& run_;
  Evidence evidence_;
  std::vector<PlacedCall> at_stores_;           // that touch data
  std::set<std::size_t> with_undecoded_calls_;  // callees, in Targets::services
  std::map<Flows::Id, std::vector<PlacedCall>> by_flow_;
  // Also by both sites, and by SeenRace::has_evidence.
  std::map<std::tuple<RaceKind, std::size_t, std::size_t, bool>, SeenRace> races_;
};

}  // namespace

std::vector<SeenRace> find_races(RunCalls& run) { return RaceFinder(run).find(); }

SeenRace::Delay delay_until(const RunCalls& run, const PlacedCall& delayed,
                            const PlacedCall& rival) {
  SeenRace::Delay delay{.call = delayed.number,
                        .until_rival_us = run.between_us(delayed, rival),
                        .rival_call = rival.number};
  const PlacedCall* last = &run.root_of(rival);
  if (run.call_of(*last).protocol != calls::Protocol::http) {
    return delay;
  }
  const auto all = std::span(run.all());
  for (const PlacedCall& it : all.subspan(static_cast<std::size_t>(last - all.data()))) {
    if (run.between_us(rival, it) > kRestOfFlow_us) {
      break;
    }
    if (run.parent_of(it) != nullptr && run.flow_of(it) == run.flow_of(rival)) {
      last = &run.root_of(it);
    }
  }
  if (run.call_of(*last).answer) {
    delay.rival_end = {.site = last->site, .call = last->number};
  }
  return delay;
}

}  // namespace aim
