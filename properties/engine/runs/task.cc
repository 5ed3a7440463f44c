#include "properties/engine/runs/task.h"

#include <algorithm>
#include <sstream>

#include "system/text/text.h"

namespace fuzz {
namespace {

// Calls `visit` with the name and value of each member that needs no conversion for JSON.
void for_plain_members(auto& result, const auto& visit) {
  visit("property", result.property);
  visit("violated", result.violated);
  visit("place", result.place);
  visit("message", result.message);
  visit("signature", result.signature);
  visit("digest", result.digest);
  visit("events", result.events);
  visit("virtual_us", result.virtual_us);
  visit("faults", result.faults);
  visit("probes", result.probes);
  visit("trace", result.trace);
  visit("idle", result.idle);
}

// As one text, because JSON would take longer than a short run.
std::string features_text(const std::vector<Feature>& features) {
  std::string text;
  for (const Feature& each : features) {
    text += fmt::format("{} {} {} {} ", each.id, static_cast<unsigned>(each.kind), each.at_ms,
                        each.host);
  }
  return text;
}

std::vector<Feature> features_from(const std::string& text) {
  std::vector<Feature> features;
  std::istringstream numbers(text);
  Feature each;
  for (unsigned kind = 0; numbers >> each.id >> kind >> each.at_ms >> each.host;) {
    each.kind = static_cast<Feature::Kind>(kind % Feature::kKinds);
    features.push_back(each);
  }
  return features;
}

Json result_json(const Result& result) {
  Json json = {{"outcome", traces::to_string(result.outcome)},
               {"checkpoints", Json::array()},
               {"features", features_text(result.features)},
               {"blind_spots", json_of(result.blind_spots)},
               {"forks", traces::json_list(result.forks, result_json)}};
  for_plain_members(result, [&](const char* name, const auto& member) { json[name] = member; });
  for (const traces::Checkpoint& each : result.checkpoints) {
    json["checkpoints"].push_back({each.events, each.at.time_since_epoch().count(), each.value});
  }
  return json;
}

std::optional<Result> result_from_json(const Json& json) {
  const auto* outcome = std::ranges::find(traces::kOutcomes, json.at("outcome").get<std::string>(),
                                          [](traces::Outcome each) { return to_string(each); });
  if (outcome == std::end(traces::kOutcomes)) {
    return std::nullopt;
  }
  Result result;
  result.outcome = *outcome;
  for_plain_members(result, [&](const char* name, auto& member) { json.at(name).get_to(member); });
  for (const Json& each : json.at("checkpoints")) {
    const std::chrono::nanoseconds at(each.at(1).get<std::int64_t>());
    result.checkpoints.push_back({each.at(0), simnet::Time(at), each.at(2)});
  }
  result.blind_spots = traces::blind_spots_from(json.at("blind_spots"));
  result.features = features_from(json.at("features"));
  for (const Json& each : json.at("forks")) {
    std::optional<Result> fork = result_from_json(each);
    if (!fork) {
      return std::nullopt;
    }
    result.forks.push_back(std::move(*fork));
  }
  return result;
}

}  // namespace

std::string to_text(const Result& result) {
  return result_json(result).dump(-1, ' ', false, Json::error_handler_t::replace);
}

std::optional<Result> result_from_text(const std::string& text) {
  try {
    return result_from_json(Json::parse(text));
  } catch (const Json::exception&) {
    return std::nullopt;
  }
}

}  // namespace fuzz
