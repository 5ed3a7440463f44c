#include "traces/story/narration.h"

#include "traces/story/json.h"
#include "traces/story/released/narration.h"
#include "traces/story/story.h"

namespace story {
namespace {

constexpr std::string_view kToldByTrial = "trial.told";

template <class Hook, class... Arguments>
std::string text_of_hook(const Hook& hook, const Arguments&... arguments) {
  return hook ? hook(arguments...) : std::string();
}

}  // namespace

bool has_narration(const Story& story) {
  const Narration& own = story.narration;
  return own.describe || own.headline || own.setting || own.tables || own.kind || own.follow ||
         own.choose || own.is_told_by_calls || !own.about_reads.empty() || !own.about_log.empty() ||
         !own.sources.empty() || !own.states.empty() || !own.regions.empty();
}

const Narration& narration_of(const Story& story) {
  if (has_narration(story)) {
    return story.narration;
  }
  thread_local const Narration kReleased = released::narration();
  return kReleased;
}

std::string words_of(const Story& story, const Event& event) {
  constexpr std::size_t kFieldsBytes = 120;
  if (event.name == kToldByTrial) {
    return member_of(event, "text");
  }
  const std::string own = text_of_hook(narration_of(story).describe, event);
  return own.empty() ? event.name + " " + shortened(event.fields, kFieldsBytes) : own;
}

std::string headline_of(const Story& story, std::string_view property) {
  if (property == "abort") {
    return "A process ended unexpectedly";
  }
  const std::string own = text_of_hook(narration_of(story).headline, property);
  return own.empty() ? "Does not hold: " + std::string(property) : own;
}

std::string setting_of(const Story& story, const std::string& detail) {
  const auto fault = faults::Json::parse(detail, nullptr, false);
  if (!fault.contains("name") || !fault.contains("value")) {
    return {};
  }
  return text_of_hook(narration_of(story).setting, fault.at("name").get<std::string>(),
                      fault.at("value").get<std::int64_t>());
}

EventKind kind_of(const Story& story, const Event& event) {
  if (event.name == kToldByTrial) {
    return {.weight = 6, .decides = true};
  }
  const auto& kind = narration_of(story).kind;
  return kind ? kind(event.name) : EventKind();
}

std::string member_of(const Event& event, const std::string& name) {
  const auto fields = faults::Json::parse(event.fields, nullptr, false);
  if (!fields.contains(name)) {
    return {};
  }
  return fields.at(name).is_string() ? fields.at(name).get<std::string>() : dumped(fields.at(name));
}

}  // namespace story
