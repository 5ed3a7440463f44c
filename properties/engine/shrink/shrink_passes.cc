// The passes of the shrinker. They know the members of a recipe and which values are simple. They
// do not know which recipes are valid: the reader refuses the others.
//
// The first three of these steps are repeated until they find nothing more, and then all of them:
//
//   1. Large steps, which soon make the runs short. Remove the virtual time after the failure,
//      with the faults in it; for a safety violation also the grace, because nothing needs to come
//      to rest. Halve the scenario's amounts. Remove all faults, or all but those of one kind or on
//      one host, and all users. Then halve the faults, the users and the intents of each user, in
//      turns.
//   2. Remove whole faults, whole users and then intents with ddmin (ddmin.h), first in large
//      pieces and then in smaller ones, until no single one can go.
//   3. Replace all steps and intents by their simplest forms (Simplifier::forms).
//   4. Try the simpler forms of each one alone.
//   5. For each fault, halve the lists of hosts and regions that it strikes, and drop or halve
//      its other members. The time at which it strikes stays.
//   6. Remove choices from the tape, so that the seed makes them.
//
// A failure that needs an exact moment vanishes with any change, but may come back in another
// universe with the same few faults. So a step that removes half or more is also tried with the
// next three seeds, and one that removes a quarter with the next one. While more than three faults
// or intents are left, all this is repeated with 4 and with 16 times as many seeds. The small trace
// may therefore have another seed, which the report says.
#include <map>
#include <set>
#include <string>
#include <utility>

#include "properties/engine/shrink/ddmin.h"
#include "properties/engine/shrink/shrinker.h"

namespace traces {
namespace {

using Pointer = Shrinker::Pointer;

const Pointer kFaults("/plan/faults");
const Pointer kUsers("/workload/users");
const Pointer kSteps("/workload/steps");

// The recipe with a shorter duration. Faults and steps after its end are removed.
Json ending_at(const Shrinker& shrinker, std::int64_t duration_s) {
  Json recipe = shrinker.recipe();
  recipe.at("scenario")["duration_s"] = duration_s;
  if (const auto& shortened = shrinker.options().simplifier.shortened) {
    shortened(recipe.at("scenario"));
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

// Where the steps or the intents are.
std::vector<Pointer> steps_of(const Shrinker& shrinker) {
  std::vector<Pointer> steps;
  for (std::size_t i = 0; i < shrinker.recipe().value(kSteps, Json::array()).size(); ++i) {
    steps.push_back(kSteps / i);
  }
  for (const Place& place : places_of(users_of(shrinker))) {
    steps.push_back(kUsers / place.user / "intents" / place.intent);
  }
  return steps;
}

std::vector<Json> forms_of(const Shrinker& shrinker, const Pointer& step) {
  const auto& forms = shrinker.options().simplifier.forms;
  return forms ? forms(shrinker.recipe().at(step)) : std::vector<Json>();
}

// Goes through the forms once. Stops if they lead back to an earlier one.
void simplify_step(Shrinker& shrinker, const Pointer& step) {
  std::set<std::string> kept;
  for (std::size_t next = 0; kept.insert(shrinker.recipe().at(step).dump()).second;) {
    const std::vector<Json> forms = forms_of(shrinker, step);
    std::vector<Json> candidates;
    for (std::size_t i = next; i < forms.size(); ++i) {
      candidates.emplace_back(shrinker.recipe()).at(step) = forms[i];
    }
    next += shrinker.take_first(candidates, std::vector<std::size_t>(candidates.size(), 1));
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
    shrinker.take(ending_at(shrinker, after_failure_s));
  } else {
    while (duration_s() > 1 && shrinker.take(ending_at(shrinker, duration_s() / 2))) {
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
  for (const std::string& amount : shrinker.options().simplifier.amounts) {
    if (shrinker.recipe().at("scenario").contains(amount)) {
      shrinker.halve(Pointer("/scenario") / amount, 1);
    }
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
  for (const Pointer& step : steps_of(shrinker)) {
    if (const std::vector<Json> forms = forms_of(shrinker, step); !forms.empty()) {
      candidate.at(step) = forms.front();
    }
  }
  return shrinker.take(candidate);
}

void simplify_intents(Shrinker& shrinker) {
  const Json users = users_of(shrinker);
  for (std::size_t i = 0; i < users.size(); ++i) {
    for (const auto& [member, value] : users[i].items()) {
      if (member != "user" && member != "intents") {
        shrinker.drop(kUsers / i, {member});
      }
    }
  }
  if (make_plain(shrinker)) {
    return;
  }
  for (const Pointer& step : steps_of(shrinker)) {
    simplify_step(shrinker, step);
  }
}

void simplify_faults(Shrinker& shrinker) {
  for (std::size_t i = 0; i < shrinker.recipe().at(kFaults).size(); ++i) {
    simplify_fault(shrinker, kFaults / i);
  }
}

void thin_tape(Shrinker& shrinker) { shrinker.thin(Pointer("/tape")); }

}  // namespace traces
