#include "traces/fuzz/task.h"

#include <algorithm>

namespace fuzz {
namespace {

// Calls `visit` with the name and value of each member that needs no conversion for JSON.
void for_plain_members(auto& result, const auto& visit) {
  visit("property", result.property);
  visit("violated", result.violated);
  visit("place", result.place);
  visit("message", result.message);
  visit("digest", result.digest);
  visit("events", result.events);
  visit("virtual_us", result.virtual_us);
  visit("faults", result.faults);
  visit("probes", result.probes);
  visit("trace", result.trace);
  visit("more", result.more);
  visit("idle", result.idle);
}

}  // namespace

std::string to_text(const Result& result) {
  Json json = {{"outcome", traces::to_string(result.outcome)}, {"checkpoints", Json::array()}};
  for_plain_members(result, [&](const char* name, const auto& member) { json[name] = member; });
  for (const traces::Checkpoint& each : result.checkpoints) {
    json["checkpoints"].push_back({each.events, each.at.time_since_epoch().count(), each.value});
  }
  return json.dump(-1, ' ', false, Json::error_handler_t::replace);
}

std::optional<Result> result_from_text(const std::string& text) {
  try {
    const Json json = Json::parse(text);
    const auto* outcome =
        std::ranges::find(traces::kOutcomes, json.at("outcome").get<std::string>(),
                          [](traces::Outcome each) { return to_string(each); });
    if (outcome == std::end(traces::kOutcomes)) {
      return std::nullopt;
    }
    Result result;
    result.outcome = *outcome;
    for_plain_members(result,
                      [&](const char* name, auto& member) { json.at(name).get_to(member); });
    for (const Json& each : json.at("checkpoints")) {
      const std::chrono::nanoseconds at(each.at(1).get<std::int64_t>());
      result.checkpoints.push_back({each.at(0), simnet::Time(at), each.at(2)});
    }
    return result;
  } catch (const Json::exception&) {
    return std::nullopt;
  }
}

}  // namespace fuzz
