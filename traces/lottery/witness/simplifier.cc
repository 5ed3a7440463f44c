#include "traces/lottery/witness/simplifier.h"

#include <algorithm>
#include <utility>

namespace witness {
namespace {

using faults::Json;

// Adds `whole` without one of the members that have a default, or with one of its numbers halved,
// in the intent or try at `place`.
void add_smaller(std::vector<Json>& forms, const Json& whole, const Json::json_pointer& place) {
  constexpr std::pair<const char*, std::int64_t> kLeast[] = {{"think_ms", 0},
                                                             {"tickets", 1},
                                                             {"press_again_ms", 0},
                                                             {"cancel_again_ms", 0},
                                                             {"gives_up_after", 1}};
  const Json& object = whole.at(place);
  for (const auto& [member, value] : object.items()) {
    if (member != "intent") {
      Json& smaller = forms.emplace_back(whole).at(place);
      smaller.erase(member);
      if (member == "press_again_ms") {  // without which these are refused
        smaller.erase("other_cart");
        smaller.erase("other_tab");
      }
    }
  }
  for (const auto& [member, least] : kLeast) {
    if (const std::int64_t value = object.value(member, least); value > least) {
      forms.emplace_back(whole).at(place).at(member) = least + (value - least) / 2;
    }
  }
}

// The simplest intent is to buy one ticket at once. A step of staff has no simpler form.
std::vector<Json> forms_of_intent(const Json& intent) {
  if (intent.size() == 1 || !intent.contains("intent")) {
    return {};
  }
  std::vector<Json> forms(1, Json{{"intent", intent.at("intent")}});
  add_smaller(forms, intent, Json::json_pointer());
  for (std::size_t i = 0; i < intent.value("tries", Json::array()).size(); ++i) {
    forms.emplace_back(intent).at("tries").erase(i);
    add_smaller(forms, intent, Json::json_pointer("/tries") / i);
  }
  return forms;
}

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
  const traces::RecipeSize now = traces::size_of(recipe);
  const traces::RecipeSize then = traces::size_of(candidate);
  const auto capacity = static_cast<std::size_t>(now.capacity);
  if (capacity == 0 || capacity >= now.tickets || then.intents >= now.intents ||
      then.capacity != now.capacity) {
    return std::nullopt;
  }
  candidate.at("scenario").at("capacity") =
      std::max<std::size_t>(1, capacity * then.intents / now.intents);
  return candidate;
}

}  // namespace

traces::Simplifier simplifier() {
  return {.forms = forms_of_intent,
          .amounts = {"capacity"},
          .shortened = close_in_time,
          .variant = with_scarce_stock};
}

}  // namespace witness
