// The passes of the shrinker. They know the members of a recipe and which values are simple. They
// do not know which recipes are valid: the reader refuses the others.
//
// The first three of these steps are repeated until they find nothing more, and then all of them:
//
//   1. Large steps, which soon make the runs short. Remove the virtual time after the failure,
//      with the faults in it; for a safety violation also the grace, because nothing needs to come
//      to rest. Halve the tickets for sale. Remove all faults, or all but those of one kind or on
//      one host, and all users. Then halve the faults, the users and the intents of each user, in
//      turns.
//   2. Remove whole faults, whole users and then intents with ddmin (ddmin.h), first in large
//      pieces and then in smaller ones, until no single one can go.
//   3. Replace all intents by the simplest one: buy one ticket at once.
//   4. Do the same for each intent alone. If that fails, drop its members one by one and halve
//      its numbers.
//   5. For each fault, halve the lists of hosts and regions that it strikes, and drop or halve
//      its other members. The time at which it strikes stays.
//   6. Remove choices from the tape, so that the seed makes them.
//
// If fewer tickets are for sale than wanted, removing an intent may end the shortage that the
// failure needs. Such a step is therefore also tried with proportionally fewer tickets.
//
// A failure that needs an exact moment vanishes with any change, but may come back in another
// universe with the same few faults. So a step that removes half or more is also tried with the
// next three seeds, and one that removes a quarter with the next one. While more than three faults
// or intents are left, all this is repeated with 4 and with 16 times as many seeds. The small trace
// may therefore have another seed, which the report says.
#include <algorithm>
#include <map>
#include <string>
#include <utility>

#include "traces/ddmin.h"
#include "traces/shrinker.h"

namespace traces {
namespace {

using Pointer = Shrinker::Pointer;

const Pointer kFaults("/plan/faults");
const Pointer kUsers("/workload/users");  // of the lottery
const Pointer kSteps("/workload/steps");  // of other systems

// The recipe with a shorter duration. The last draw closes at its end at the latest, and faults and
// steps after it are removed.
Json ending_at(Json recipe, std::int64_t duration_s) {
  Json& scenario = recipe.at("scenario");
  scenario["duration_s"] = duration_s;
  const std::int64_t others_s =
      (scenario.value("draws", std::int64_t{1}) - 1) * scenario.value("draws_apart_s", 0);
  if (scenario.contains("closes_at_s")) {
    const std::int64_t closes_at_s =
        std::min(scenario.at("closes_at_s").get<std::int64_t>(), duration_s - others_s);
    scenario["closes_at_s"] = closes_at_s;
    if (scenario.contains("rush_s")) {
      scenario["rush_s"] = std::min(scenario.at("rush_s").get<std::int64_t>(), closes_at_s);
    }
  }
  for (const Pointer& list : {kFaults, kSteps}) {
    if (!recipe.contains(list)) {
      continue;
    }
    Json before_the_end = Json::array();
    for (const Json& thing : recipe.at(list)) {
      if (thing.at("at_ms").get<std::int64_t>() < duration_s * 1000) {
        before_the_end.push_back(thing);
      }
    }
    recipe.at(list) = std::move(before_the_end);
  }
  return recipe;
}

struct Place {
  std::size_t user;
  std::size_t intent;
};

std::vector<Place> places_of(const Json& users) {
  std::vector<Place> places;
  for (std::size_t user = 0; user < users.size(); ++user) {
    for (std::size_t intent = 0; intent < users[user].at("intents").size(); ++intent) {
      places.push_back({user, intent});
    }
  }
  return places;
}

Pointer intent_at(const Place& place) { return kUsers / place.user / "intents" / place.intent; }

// The users of the recipe; none if it is not of the lottery.
Json users_of(const Shrinker& shrinker) { return shrinker.recipe().value(kUsers, Json::array()); }

void thin_intents(Shrinker& shrinker, std::size_t parts_max) {
  const Json users = users_of(shrinker);
  if (users.empty()) {
    return;
  }
  const std::vector<Place> all = places_of(users);
  const auto first_failing = [&](const std::vector<Kept>& choices) {
    const std::size_t now = size_of(shrinker.recipe()).intents;
    std::vector<Json> candidates;
    std::vector<std::size_t> seeds;
    for (const Kept& kept : choices) {
      Json candidate = shrinker.recipe();
      candidate.at(kUsers) = users;
      for (Json& user : candidate.at(kUsers)) {
        user.at("intents") = Json::array();
      }
      for (const std::size_t index : kept) {
        const Place& place = all[index];
        candidate.at(kUsers)[place.user].at("intents").push_back(
            users[place.user].at("intents")[place.intent]);
      }
      candidates.push_back(std::move(candidate));
      seeds.push_back(shrinker.seeds_for(kept.size(), now));
    }
    return shrinker.take_first(candidates, seeds);
  };
  ddmin(all.size(), first_failing, parts_max);
}

// Keeps the first or the second half of the intents of every user.
bool half_of_intents(Shrinker& shrinker, std::size_t seeds) {
  std::vector<Json> halves;
  for (const bool first : {true, false}) {
    Json candidate = shrinker.recipe();
    if (!candidate.contains(kUsers)) {
      return false;
    }
    for (Json& user : candidate.at(kUsers)) {
      const Json all = user.at("intents");
      const auto middle = all.begin() + static_cast<std::ptrdiff_t>((all.size() + 1) / 2);
      user.at("intents") =
          first ? Json(Json::array_t(all.begin(), middle)) : Json(Json::array_t(middle, all.end()));
    }
    if (size_of(candidate).intents < size_of(shrinker.recipe()).intents) {
      halves.push_back(std::move(candidate));
    }
  }
  return shrinker.take_first(halves, std::vector<std::size_t>(halves.size(), seeds)) <
         halves.size();
}

bool without(Shrinker& shrinker, const Pointer& list) {
  Json candidate = shrinker.recipe();
  if (candidate.value(list, Json::array()).empty()) {
    return false;
  }
  candidate.at(list) = Json::array();
  return shrinker.take(candidate, shrinker.seeds_for(0, 1));
}

// Keeps only the faults of one kind, or only those that strike one host. Most failures need no
// more, but halves of the list mix kinds and hosts. There are many such choices, so each is tried
// with few seeds.
void one_of_a_sort(Shrinker& shrinker) {
  constexpr std::size_t kSeeds = 4;
  const Json all = shrinker.recipe().at(kFaults);
  std::map<std::string, Json> sorts;
  for (const Json& fault : all) {
    sorts["kind " + fault.at("kind").get<std::string>()].push_back(fault);
    for (const Json& host : fault.value("hosts", Json::array())) {
      sorts["host " + host.get<std::string>()].push_back(fault);
    }
  }
  std::multimap<std::size_t, Json> by_size;
  for (auto& [sort, faults] : sorts) {
    if (faults.size() < all.size()) {
      Json candidate = shrinker.recipe();
      candidate.at(kFaults) = std::move(faults);
      by_size.emplace(candidate.at(kFaults).size(), std::move(candidate));
    }
  }
  std::vector<Json> candidates;
  for (auto& [size, candidate] : by_size) {
    candidates.push_back(std::move(candidate));
  }
  shrinker.take_first(candidates, std::vector<std::size_t>(candidates.size(), kSeeds));
}

// The simplest intent: buy one ticket at once.
Json plain(const Json& intent) { return {{"intent", intent.at("intent")}}; }

// Drops members that have a default. Members of one group are dropped together, because the second
// is not allowed without the first.
void drop_members(Shrinker& shrinker, const Pointer& object) {
  shrinker.drop_each(object, {{"press_again_ms", "other_cart"},
                              {"press_again_ms", "other_tab"},
                              {"other_cart"},
                              {"other_tab"},
                              {"cancel_again_ms"},
                              {"think_ms"},
                              {"tickets"},
                              {"draw"},
                              {"choice"},
                              {"declined"},
                              {"from_balance"},
                              {"gives_up_after"},
                              {"act"}});
}

void halve_members(Shrinker& shrinker, const Pointer& object,
                   const std::vector<std::pair<const char*, std::int64_t>>& members) {
  for (const auto& [member, low] : members) {
    if (shrinker.recipe().at(object).contains(member)) {
      shrinker.halve(object / member, low);
    }
  }
}

void simplify_intent(Shrinker& shrinker, const Pointer& intent) {
  Json candidate = shrinker.recipe();
  candidate.at(intent) = plain(candidate.at(intent));
  if (shrinker.take(candidate)) {
    return;
  }
  drop_members(shrinker, intent);
  halve_members(shrinker, intent,
                {{"think_ms", 0}, {"tickets", 1}, {"press_again_ms", 0}, {"cancel_again_ms", 0}});
  if (!shrinker.recipe().at(intent).contains("tries") || shrinker.drop(intent, {"tries"})) {
    return;
  }
  shrinker.thin(intent / "tries");
  for (std::size_t i = 0; i < shrinker.recipe().at(intent / "tries").size(); ++i) {
    const Pointer each = intent / "tries" / i;
    drop_members(shrinker, each);
    halve_members(shrinker, each, {{"think_ms", 0}, {"gives_up_after", 1}, {"press_again_ms", 0}});
  }
}

// Does not change when the fault strikes, because at another moment it would be another fault.
void simplify_fault(Shrinker& shrinker, const Pointer& fault) {
  for (const char* member : {"then", "failed_sync"}) {
    if (shrinker.recipe().at(fault).contains(member)) {
      shrinker.drop(fault, {member});
    }
  }
  for (const char* list : {"hosts", "peers", "bridges", "regions", "calls", "then"}) {
    if (shrinker.recipe().at(fault).contains(list)) {
      while (shrinker.half(fault / list)) {
      }
    }
  }
  const Json members = shrinker.recipe().at(fault);
  for (const auto& [name, value] : members.items()) {
    if (name == "at_ms" || !(value.is_number_integer() || value.is_boolean())) {
      continue;
    }
    if (!shrinker.drop(fault, {name}) && value.is_number_integer()) {
      shrinker.halve(fault / name, 0);
    }
  }
}

}  // namespace

void cut_time(Shrinker& shrinker) {
  const auto duration_s = [&] {
    return shrinker.recipe().at("scenario").at("duration_s").get<std::int64_t>();
  };
  const std::int64_t after_failure_s = shrinker.at_us() / 1'000'000 + 1;
  if (after_failure_s < duration_s()) {
    shrinker.take(ending_at(shrinker.recipe(), after_failure_s));
  } else {
    while (duration_s() > 1 && shrinker.take(ending_at(shrinker.recipe(), duration_s() / 2))) {
    }
  }
  if (shrinker.options().grace_may_go) {
    Json candidate = shrinker.recipe();
    candidate.at("scenario")["grace_s"] = 1;
    shrinker.take(candidate);
  }
}

void halve_all(Shrinker& shrinker) {
  cut_time(shrinker);
  if (shrinker.recipe().at("scenario").contains("capacity")) {
    shrinker.halve(Pointer("/scenario/capacity"), 1);  // few users can sell out few tickets
  }
  without(shrinker, kFaults);
  one_of_a_sort(shrinker);
  without(shrinker, kUsers);
  without(shrinker, kSteps);
  for (bool smaller = true; smaller && !shrinker.stopped();) {
    const std::size_t seeds = shrinker.seeds_for(1, 2);
    smaller = shrinker.half(kFaults, seeds);
    smaller |= shrinker.half(kUsers, seeds);
    smaller |= shrinker.half(kSteps, seeds);
    smaller |= half_of_intents(shrinker, seeds);
    if (smaller) {
      cut_time(shrinker);
    }
  }
}

void thin_faults(Shrinker& shrinker, std::size_t parts_max) { shrinker.thin(kFaults, parts_max); }

void thin_users(Shrinker& shrinker, std::size_t parts_max) {
  shrinker.thin(kSteps, parts_max);
  shrinker.thin(kUsers, parts_max);
  thin_intents(shrinker, parts_max);
  shrinker.thin(kUsers, parts_max);  // removes the users that have no intents left
}

bool make_plain(Shrinker& shrinker) {
  Json candidate = shrinker.recipe();
  for (const Place& place : places_of(users_of(shrinker))) {
    Json& intent = candidate.at(intent_at(place));
    intent = plain(intent);
  }
  return shrinker.take(candidate);
}

void simplify_intents(Shrinker& shrinker) {
  for (std::size_t i = 0; i < users_of(shrinker).size(); ++i) {
    shrinker.drop(kUsers / i, {"collects"});
  }
  if (make_plain(shrinker)) {
    return;
  }
  for (const Place& place : places_of(users_of(shrinker))) {
    simplify_intent(shrinker, intent_at(place));
  }
}

void simplify_faults(Shrinker& shrinker) {
  for (std::size_t i = 0; i < shrinker.recipe().at(kFaults).size(); ++i) {
    simplify_fault(shrinker, kFaults / i);
  }
}

void thin_tape(Shrinker& shrinker) { shrinker.thin(Pointer("/tape")); }

}  // namespace traces
