#include "traces/story/narration.h"

#include "faults/input.h"
#include "system/text/json_text.h"
#include "traces/story/story.h"

namespace story {
namespace {

constexpr std::string_view kToldByTrial = "trial.told";

template <class Hook, class... Arguments>
std::string text_of_hook(const Hook& hook, const Arguments&... arguments) {
  return hook ? hook(arguments...) : std::string();
}

}  // namespace

std::string words_of(const Story& story, const Event& event) {
  constexpr std::size_t kFieldsBytes = 120;
  if (event.name == kToldByTrial) {
    return member_of(event, "text");
  }
  const std::string own = text_of_hook(story.narration.describe, event);
  return own.empty() ? event.name + " " + traces::shortened(event.fields, kFieldsBytes) : own;
}

std::string headline_of(const Story& story, std::string_view property) {
  if (property == "abort") {
    return "A process ended unexpectedly";
  }
  const std::string own = text_of_hook(story.narration.headline, property);
  return own.empty() ? "Does not hold: " + std::string(property) : own;
}

std::string setting_of(const Story& story, const std::string& detail) {
  const auto fault = faults::Json::parse(detail, nullptr, false);
  if (!fault.contains("name") || !fault.contains("value")) {
    return {};
  }
  return text_of_hook(story.narration.setting, fault.at("name").get<std::string>(),
                      fault.at("value").get<std::int64_t>());
}

EventKind kind_of(const Story& story, const Event& event) {
  if (event.name == kToldByTrial) {
    return {.weight = 6, .decides = true};
  }
  const auto& kind = story.narration.kind;
  return kind ? kind(event.name) : EventKind();
}

std::string member_of(const Event& event, const std::string& name) {
  const auto fields = faults::Json::parse(event.fields, nullptr, false);
  if (!fields.contains(name)) {
    return {};
  }
  return fields.at(name).is_string() ? fields.at(name).get<std::string>()
                                     : traces::dumped(fields.at(name));
}

}  // namespace story
