#include "properties/engine/search/aimed/races.h"

#include <algorithm>
#include <array>
#include <map>
#include <ranges>
#include <set>
#include <tuple>

#include "properties/engine/search/aimed/actions.h"

namespace aim {
namespace {

// A call is held beyond its rival, which may do more than before if the write does not stop it.
constexpr std::int64_t kBeyondRival_ms = 500;
constexpr std::size_t kMostDelays = 8;
// A delayed COMMIT stands for all writes of its transaction, unless their locks keep the rival out.
constexpr int kRankOfAWriteBeforeCommit = 3;
constexpr int kRankOfAllWrites = 2;
constexpr int kRankWithoutEvidence = 4;
constexpr int kRankOfAFurtherRival = 2;
// Other faults may make the rival come later than in the run that has shown the race.
constexpr std::int64_t kLateRival_ms = 1500;

struct RaceAction {
  const char* what;
  int rank;  // as in actions.cc
  bool delays_answer = false;
};
// By SeenRace::Kind.
constexpr std::array kRaceActions{
    RaceAction{"let an equal check overtake the write", 0},
    RaceAction{"let an event overtake the write", 0},
    RaceAction{"let a background job overtake the request", 0},
    RaceAction{"let an equal check overtake the answer", 0, true},
    RaceAction{"let a duplicate overtake the write", 2},
    RaceAction{"let a call overtake an undecoded exchange", 2},
    RaceAction{"let a similar check overtake the write", 4},
    RaceAction{"let a read overtake the write", 7},
    RaceAction{"let a write overtake the read", 8},
    RaceAction{"let another call overtake it", 10},
    RaceAction{"let another check overtake the write", 0},
    RaceAction{"let another check overtake the answer", 0, true},
    RaceAction{"let a duplicate overtake the answer", 1, true},
    RaceAction{"let a fill of the cache overtake the commit", 0},
    RaceAction{"let an invalidation overtake the fill", 0},
    RaceAction{"let a later row and a poll overtake the commit", 0},
    RaceAction{"let an update overtake the one that overwrites it", 0},
    RaceAction{"let all checks pass before the first write", 0, true}};

const RaceAction& race_action_of(const SeenRace& race) {
  return kRaceActions.at(static_cast<std::size_t>(race.kind));
}

bool is_of_duplicate(const SeenRace& race) {
  return race.kind == SeenRace::Kind::duplicate || race.kind == SeenRace::Kind::duplicate_answer;
}

// Requests of two kinds that make the same check may still be steps of one user.
int rank_of(const SeenRace& race, const Seen& seen) {
  const bool are_alike = seen.sites[race.site].site.serving == seen.sites[race.rival].site.serving;
  const bool is_of_equal_check =
      race.kind == SeenRace::Kind::stale_check || race.kind == SeenRace::Kind::stale_answer;
  // The locks of a blind write would keep its rival out, so its COMMIT cannot stand for it.
  const bool has_better_delay = race.has_later_commit && race.kind != SeenRace::Kind::blind_write;
  // A job that skips a row does most harm if a payment has led to that row.
  const bool skips_other_row = race.kind == SeenRace::Kind::passed_by_cursor &&
                               seen.sites[race.site].gap_before != Gap::at_payment;
  return race_action_of(race).rank + (skips_other_row ? 1 : 0) +
         (has_better_delay ? kRankOfAWriteBeforeCommit : 0) +
         (is_of_equal_check && !race.has_evidence ? kRankWithoutEvidence : 0) +
         (is_of_equal_check && !are_alike ? 1 : 0);
}

bool may_delay(const SeenSite& site, const Targets& targets) {
  return site.access == Access::lock ? targets.services[site.site.caller].takes(faults::Kind::pause)
                                     : is_allowed(hold_for(0), site, targets);
}

faults::Fault hold_of(const SeenRace& race, const SeenRace::Delay& delay, const Seen& seen,
                      const Targets& targets) {
  const SeenSite& site = seen.sites[race.site];
  Action hold =
      hold_for((std::max<std::int64_t>(delay.until_rival_us, 0) / 1000) + kBeyondRival_ms);
  if (race_action_of(race).delays_answer) {
    hold.moment = faults::CallMoment::answer;
  }
  if (!delay.rival_end || is_of_duplicate(race) || !targets.aims_at_effects) {
    return fault_of(hold, site, delay.call, targets);
  }
  hold.length_ms += kLateRival_ms;
  faults::Fault fault = fault_of(hold, site, delay.call, targets);
  faults::AtCall& end = fault.until_call.emplace(
      at_call_of(seen.sites[delay.rival_end->site], delay.rival_end->call, targets));
  end.moment = faults::CallMoment::answer;
  end.after_us = kBeyondRival_ms * 1000;
  return fault;
}

std::vector<faults::Fault> faults_of_race(const SeenRace& race,
                                          std::span<const SeenRace::Delay> delays, const Seen& seen,
                                          const Targets& targets) {
  const SeenSite& site = seen.sites[race.site];
  if (race.kind == SeenRace::Kind::background_job) {
    const Action clog =
        action_of(faults::Kind::clog, On::link, std::min(kLong_ms, targets.longest_outage.count()));
    return site.site.caller == site.site.callee
               ? std::vector<faults::Fault>()
               : std::vector{fault_of(clog, site, delays.front().call, targets)};
  }
  std::vector<faults::Fault> faults;
  for (const SeenRace::Delay& delay : delays) {
    faults.push_back(hold_of(race, delay, seen, targets));
  }
  const SeenRace::Delay& last = delays.back();
  const SeenSite& rival = seen.sites[race.rival];
  Action of_rival = hold_for(kLong_ms);
  if (is_of_duplicate(race)) {
    of_rival.effect = faults::CallEffect::repeat;
  } else if (last.until_rival_us < 0) {  // it has come earlier, and so must wait for the other one
    of_rival.length_ms = (-last.until_rival_us / 1000) + (kBeyondRival_ms / 2);
  } else {
    return faults;
  }
  faults.push_back(fault_of(of_rival, rival, last.rival_call, targets));
  return is_allowed(of_rival, rival, targets) ? faults : std::vector<faults::Fault>();
}

// Whether `known` already holds each of these calls until its rival has come.
bool covers(const Aim& known, const Aim& aim) {
  return std::ranges::all_of(aim.faults, [&](const faults::Fault& fault) {
    return std::ranges::any_of(known.faults, [&](const faults::Fault& it) {
      return it.at_call == fault.at_call && it.kind == fault.kind && it.effect == fault.effect &&
             std::abs(it.for_ms - fault.for_ms) < kBeyondRival_ms / 2;
    });
  });
}

// `delays`: those of the race that it carries out.
Aim aim_at_race(const SeenRace& race, std::span<const SeenRace::Delay> delays, const Seen& seen,
                const Targets& targets) {
  const SeenSite& site = seen.sites[race.site];
  const SeenRace::Delay& last = delays.back();
  const std::int64_t last_us = site.calls[last.call].at_us;
  const bool is_clog = race.kind == SeenRace::Kind::background_job;
  const std::int64_t length_us =
      is_clog ? kLong_ms * 1000 : last.until_rival_us + (kBeyondRival_ms * 1000);
  return {.site = site.site,
          .what = race_action_of(race).what,
          .rank = rank_of(race, seen),
          .faults = faults_of_race(race, delays, seen, targets),
          .is_race = true,
          .from_us = site.calls[delays.front().call].at_us +
                     (is_clog ? 0 : std::min<std::int64_t>(last.until_rival_us, 0)),
          .until_us = last_us + std::max(length_us, kBeyondRival_ms * 1000)};
}

// A run without faults may lack the rival that matters, such as the client that has gone away
// because nothing was left. So each answer of the site is held for as long as most callers wait, or
// else until its rival.
Aim aim_at_all_checks(const SeenRace& race, const Seen& seen, const Targets& targets) {
  constexpr std::int64_t kShortestHold_us = 7'500'000;
  constexpr std::size_t kMostChecks = 16;
  std::vector<SeenRace::Delay> delays;
  const std::vector<SeenCall>& calls = seen.sites[race.site].calls;
  for (std::size_t call = 0; call < calls.size() && !calls[call].is_late; ++call) {
    const auto known = std::ranges::find(race.delays, call, &SeenRace::Delay::call);
    const bool is_far = known != race.delays.end() && known->until_rival_us > kShortestHold_us;
    delays.push_back(is_far ? *known
                            : SeenRace::Delay{.call = call, .until_rival_us = kShortestHold_us});
  }
  return aim_at_race(race, std::span(delays).last(std::min(delays.size(), kMostChecks)), seen,
                     targets);
}

// A request meets its duplicate whenever it comes, so this aim shares runs with all others. It
// strikes the last request with each outcome.
Aim aim_at_duplicates(const SeenRace& race, const Seen& seen, const Targets& targets) {
  const SeenSite& site = seen.sites[race.site];
  Aim aim{.site = site.site,
          .what = race_action_of(race).what,
          .rank = rank_of(race, seen),
          .faults = {}};
  std::set<std::string> outcomes;
  for (const SeenRace::Delay& delay : race.delays | std::views::reverse) {
    const SeenCall& request = seen.sites[race.rival].calls[delay.rival_call];
    std::vector<faults::Fault> faults = faults_of_race(race, {&delay, 1}, seen, targets);
    if (!faults.empty() && outcomes.size() < kMostOutcomesOfCalls &&
        outcomes.insert(request.outcome).second) {
      aim.faults.insert(aim.faults.begin(), faults.back());
      aim.choices.insert(aim.choices.begin(), {choice_of(request)});
      aim.faults.push_back(faults.front());
      aim.choices.push_back({choice_of(site.calls[delay.call])});
      ++aim.supporting;
    }
  }
  return aim;
}

std::vector<Aim> aims_at_race(const SeenRace& race, const Seen& seen, const Targets& targets) {
  const std::span all = std::span(race.delays).last(std::min(race.delays.size(), kMostDelays));
  if (race.kind == SeenRace::Kind::background_job) {
    return {aim_at_race(race, std::span(race.delays).first(1), seen, targets)};
  }
  if (race.kind == SeenRace::Kind::unlocked_check) {
    return {aim_at_all_checks(race, seen, targets)};
  }
  if (is_of_duplicate(race) && targets.aims_at_effects) {
    return {aim_at_duplicates(race, seen, targets)};
  }
  if (is_of_duplicate(race) || race_action_of(race).delays_answer) {
    return {aim_at_race(race, all.last(1), seen, targets)};
  }
  if (race.kind == SeenRace::Kind::undecoded) {  // any one of them may be the write
    std::vector<Aim> singles;
    for (std::size_t i = all.size(); i-- > 0;) {
      singles.push_back(aim_at_race(race, all.subspan(i, 1), seen, targets));
    }
    return singles;
  }
  std::vector aims{aim_at_race(race, all, seen, targets)};
  // The last write takes the last item. After delays of the earlier ones it may not happen. And one
  // early event gives a simpler failure than many.
  if (race_action_of(race).rank == 0 && all.size() > 1) {
    aims.front().rank += kRankOfAllWrites;
    aims.insert(aims.begin(), aim_at_race(race, all.last(1), seen, targets));
    aims.front().what += " that comes last";
  }
  return aims;
}

// By rank and kind. Then the latest come first, because the last write of a checkout is its sale.
// The first clog of a link delays its later calls too.
std::vector<const SeenRace*> most_promising_first(const Seen& seen) {
  std::vector<const SeenRace*> races;
  races.reserve(seen.races.size());
  for (const SeenRace& race : seen.races) {
    races.push_back(&race);
  }
  std::ranges::stable_sort(races, {}, [&](const SeenRace* race) {
    const std::vector<SeenCall>& calls = seen.sites[race->site].calls;
    const bool is_clog = race->kind == SeenRace::Kind::background_job;
    return std::tuple(
        rank_of(*race, seen), race->kind,
        is_clog ? calls[race->delays.front().call].at_us : -calls[race->delays.back().call].at_us);
  });
  return races;
}

}  // namespace

std::vector<Aim> aims_at_races(const Seen& seen, const Targets& targets) {
  std::vector<Aim> aims;
  std::map<std::pair<Site, std::string>, int> earlier;
  for (const SeenRace* const race : most_promising_first(seen)) {
    if (!may_delay(seen.sites[race->site], targets)) {
      continue;
    }
    for (Aim& aim : aims_at_race(*race, seen, targets)) {
      if (aim.faults.empty() ||
          std::ranges::any_of(aims, [&](const Aim& known) { return covers(known, aim); })) {
        continue;
      }
      aim.rank += earlier[{aim.site, aim.what}]++ > 0 ? kRankOfAFurtherRival : 0;
      aims.push_back(std::move(aim));
    }
  }
  return aims;
}

}  // namespace aim
