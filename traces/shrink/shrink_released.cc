#include "traces/shrink/shrink_released.h"

#include <algorithm>
#include <utility>

namespace traces::released {
namespace {

using Pointer = Shrinker::Pointer;

// The last draw closes at the end at the latest.
void close_in_time(Json& scenario) {
  if (!scenario.contains("closes_at_s")) {
    return;
  }
  const std::int64_t others_s =
      (scenario.value("draws", std::int64_t{1}) - 1) * scenario.value("draws_apart_s", 0);
  const std::int64_t closes_at_s =
      std::min(scenario.at("closes_at_s").get<std::int64_t>(),
               scenario.at("duration_s").get<std::int64_t>() - others_s);
  scenario["closes_at_s"] = closes_at_s;
  if (scenario.contains("rush_s")) {
    scenario["rush_s"] = std::min(scenario.at("rush_s").get<std::int64_t>(), closes_at_s);
  }
}

// If fewer tickets are for sale than wanted, removing intents may end the shortage that the failure
// needs. So the stock is cut in proportion.
std::optional<Json> with_scarce_stock(const Json& recipe, Json candidate) {
  const RecipeSize now = size_of(recipe);
  const RecipeSize then = size_of(candidate);
  const auto capacity = static_cast<std::size_t>(now.capacity);
  if (capacity == 0 || capacity >= now.tickets || then.intents >= now.intents ||
      then.capacity != now.capacity) {
    return std::nullopt;
  }
  candidate.at("scenario").at("capacity") =
      std::max<std::size_t>(1, capacity * then.intents / now.intents);
  return candidate;
}

std::vector<Pointer> users_in(const Json& recipe) {
  const Pointer list("/workload/users");
  std::vector<Pointer> users(recipe.contains(list) ? recipe.at(list).size() : 0);
  for (std::size_t i = 0; i < users.size(); ++i) {
    users[i] = list / i;
  }
  return users;
}

// Only those that have a number are the lottery's.
std::vector<Pointer> intents_in(const Json& recipe) {
  std::vector<Pointer> intents;
  for (const Pointer& user : users_in(recipe)) {
    for (std::size_t i = 0; i < recipe.at(user / "intents").size(); ++i) {
      if (recipe.at(user / "intents" / i).contains("intent")) {
        intents.push_back(user / "intents" / i);
      }
    }
  }
  return intents;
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

}  // namespace

bool applies_to(const ShrinkOptions& options) {
  const Simplifier& own = options.simplifier;
  return !own.forms && own.amounts.empty() && !own.shortened && !own.variant;
}

const Simplifier& simplifier() {
  static const Simplifier kReleased{
      .amounts = {"capacity"}, .shortened = close_in_time, .variant = with_scarce_stock};
  return kReleased;
}

bool make_plain(Shrinker& shrinker) {
  Json candidate = shrinker.recipe();
  for (const Pointer& intent : intents_in(candidate)) {
    candidate.at(intent) = plain(candidate.at(intent));
  }
  return shrinker.take(candidate);
}

void simplify_intents(Shrinker& shrinker) {
  for (const Pointer& user : users_in(shrinker.recipe())) {
    shrinker.drop(user, {"collects"});
  }
  if (released::make_plain(shrinker)) {
    return;
  }
  for (const Pointer& intent : intents_in(shrinker.recipe())) {
    simplify_intent(shrinker, intent);
  }
}

const Simplifier& simplifier_of(const ShrinkOptions& options) {
  return applies_to(options) ? simplifier() : options.simplifier;
}

}  // namespace traces::released
