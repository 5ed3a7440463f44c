#include "traces/lottery/witness/simplifier.h"

#include <utility>

#include "traces/shrink/shrink_released.h"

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

// The simplest intent is to buy one ticket at once.
std::vector<Json> forms_of_intent(const Json& intent) {
  if (intent.size() == 1) {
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

}  // namespace

traces::Simplifier simplifier() {
  traces::Simplifier all = traces::released::simplifier();
  all.forms = forms_of_intent;
  return all;
}

}  // namespace witness
