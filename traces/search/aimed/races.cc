#include "traces/search/aimed/races.h"

#include <algorithm>
#include <array>
#include <map>

#include "traces/search/aimed/actions.h"

namespace aim {
namespace {

// A call is held beyond that of its rival, whose request usually checks more before it writes.
constexpr std::int64_t kBeyondRival_ms = 500;
constexpr std::size_t kMostDelays = 8;
// A delayed COMMIT stands for all writes of its transaction, unless their locks keep the rival out.
constexpr int kRankOfAWriteBeforeCommit = 3;
constexpr int kRankOfAllWrites = 2;
constexpr int kRacesOfOneRank = 2;
constexpr int kRankOfFurtherRaces = 2;
constexpr int kMostRankOfFurtherRaces = 6;

struct RaceAction {
  const char* what;
  int rank;  // as in actions.cc
};
// By SeenRace::Kind.
constexpr std::array kRaceActions{RaceAction{"let an equal check overtake the write", 0},
                                  RaceAction{"let an event overtake the write", 0},
                                  RaceAction{"let a background job overtake the request", 0},
                                  RaceAction{"let an equal check overtake the answer", 1},
                                  RaceAction{"let a duplicate overtake the write", 2},
                                  RaceAction{"let a call overtake an undecoded exchange", 2},
                                  RaceAction{"let a similar check overtake the write", 4},
                                  RaceAction{"let a read overtake the write", 7},
                                  RaceAction{"let a write overtake the read", 8},
                                  RaceAction{"let another call overtake it", 10}};

Action hold_for(std::int64_t length_ms) {
  return {.what = "",
          .ranks = {},
          .most_calls = 0,
          .moment = faults::CallMoment::request,
          .kind = faults::Kind::call_error,
          .on = On::call,
          .length_ms = length_ms,
          .effect = faults::CallEffect::hold};
}

bool may_delay(const SeenSite& site, const Targets& targets) {
  return site.access == Access::lock ? targets.services[site.site.caller].takes(faults::Kind::pause)
                                     : is_allowed(hold_for(0), site, targets);
}

std::vector<faults::Fault> faults_of_race(const SeenRace& race,
                                          std::span<const SeenRace::Delay> delays, const Seen& seen,
                                          const Targets& targets) {
  const SeenSite& site = seen.sites[race.site];
  if (race.kind == SeenRace::Kind::background_job) {
    Action clog = hold_for(std::min(kLong_ms, targets.longest_outage.count()));
    clog.kind = faults::Kind::clog;
    clog.on = On::link;
    clog.effect = {};
    return site.site.caller == site.site.callee
               ? std::vector<faults::Fault>()
               : std::vector{fault_of(clog, site, delays.front().call, targets)};
  }
  if (race.kind == SeenRace::Kind::duplicate) {
    Action repeat = hold_for(kLong_ms);
    repeat.effect = faults::CallEffect::repeat;
    const SeenRace::Delay& last = delays.back();
    const SeenSite& request = seen.sites[race.rival];
    if (!is_allowed(repeat, request, targets)) {
      return {};
    }
    return {fault_of(hold_for(kBeyondRival_ms), site, last.call, targets),
            fault_of(repeat, request, last.rival_call, targets)};
  }
  std::vector<faults::Fault> holds;
  for (const SeenRace::Delay& delay : delays) {
    Action hold = hold_for((delay.until_rival_us / 1000) + kBeyondRival_ms);
    if (race.kind == SeenRace::Kind::stale_answer) {
      hold.moment = faults::CallMoment::answer;
    }
    holds.push_back(fault_of(hold, site, delay.call, targets));
  }
  return holds;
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
  const RaceAction& action = kRaceActions.at(static_cast<std::size_t>(race.kind));
  const SeenSite& site = seen.sites[race.site];
  Aim aim{.site = site.site,
          .what = action.what,
          .rank = action.rank + (race.has_later_commit ? kRankOfAWriteBeforeCommit : 0),
          .faults = faults_of_race(race, delays, seen, targets),
          .is_race = true,
          .from_us = site.calls[delays.front().call].at_us};
  const std::int64_t last_ms = aim.faults.empty() ? 0 : aim.faults.back().for_ms;
  aim.until_us = site.calls[delays.back().call].at_us + (last_ms * 1000);
  return aim;
}

std::vector<Aim> aims_at_race(const SeenRace& race, const Seen& seen, const Targets& targets) {
  const std::span all = std::span(race.delays).last(std::min(race.delays.size(), kMostDelays));
  if (race.kind == SeenRace::Kind::background_job) {
    return {aim_at_race(race, std::span(race.delays).first(1), seen, targets)};
  }
  if (race.kind == SeenRace::Kind::duplicate || race.kind == SeenRace::Kind::stale_answer) {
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
  if (race.kind <= SeenRace::Kind::early_event && all.size() > 1) {
    aims.front().rank += kRankOfAllWrites;
    aims.insert(aims.begin(), aim_at_race(race, all.last(1), seen, targets));
    aims.front().what += " that comes last";
  }
  return aims;
}

// By kind. Then the latest come first, because the last write of a checkout is its sale. The first
// clog of a link delays its later calls too.
std::vector<const SeenRace*> most_promising_first(const Seen& seen) {
  std::vector<const SeenRace*> races;
  for (const SeenRace& race : seen.races) {
    if (!race.delays.empty()) {
      races.push_back(&race);
    }
  }
  std::ranges::stable_sort(races, {}, [&](const SeenRace* race) {
    const std::vector<SeenCall>& calls = seen.sites[race->site].calls;
    const bool is_clog = race->kind == SeenRace::Kind::background_job;
    return std::pair(race->kind, is_clog ? calls[race->delays.front().call].at_us
                                         : -calls[race->delays.back().call].at_us);
  });
  return races;
}

}  // namespace

// A large program has many races of each kind, which must not keep the other faults waiting.
std::vector<Aim> aims_at_races(const Seen& seen, const Targets& targets) {
  std::vector<Aim> aims;
  std::map<std::pair<SeenRace::Kind, int>, int> counts;  // by kind and rank
  for (const SeenRace* const race : most_promising_first(seen)) {
    if (!may_delay(seen.sites[race->site], targets)) {
      continue;
    }
    for (Aim& aim : aims_at_race(*race, seen, targets)) {
      if (aim.faults.empty() ||
          std::ranges::any_of(aims, [&](const Aim& known) { return covers(known, aim); })) {
        continue;
      }
      const int earlier = counts[{race->kind, aim.rank}]++;
      const int alike = race->kind == SeenRace::Kind::background_job ? 1 : kRacesOfOneRank;
      aim.rank += std::min(kRankOfFurtherRaces * (earlier / alike), kMostRankOfFurtherRaces);
      aims.push_back(std::move(aim));
    }
  }
  return aims;
}

}  // namespace aim
