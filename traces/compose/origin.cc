#include "traces/compose/origin.h"

#include <filesystem>

#include "system/input/options.h"
#include "system/text/text.h"
#include "traces/compose/compose.h"
#include "traces/fuzz/campaign_file.h"

namespace compose {
namespace {

std::optional<Origin> origin_in(const std::string& file, const faults::Json& scenario) {
  const bool names_file = scenario.contains(kScenarioMember) &&
                          scenario.at(kScenarioMember).contains("file") &&
                          scenario.at(kScenarioMember).at("file").is_string();
  return names_file ? std::optional(Origin{file, scenario}) : std::nullopt;
}

// Null: the file has none, or cannot be read. `mark`: a text without which it is not parsed.
faults::Json scenario_in(const std::string& trace, std::string_view mark) {
  if (std::error_code error; !std::filesystem::is_regular_file(trace, error)) {
    return {};  // a pipe can be read only once
  }
  try {
    const std::string text = input::read_text_file(trace, input::kInputLimit_bytes);
    const faults::Json json =
        text.find(mark) == std::string::npos ? faults::Json() : input::parse_json(text, trace);
    return json.contains("scenario") ? json.at("scenario") : faults::Json();
  } catch (const faults::InputError&) {
    return {};
  }
}

}  // namespace

std::optional<Origin> origin_of_traces(const std::vector<std::string>& traces) {
  for (const std::string& trace : traces) {
    if (std::optional<Origin> origin = origin_in(trace, scenario_in(trace, kScenarioMember))) {
      return origin;
    }
  }
  return std::nullopt;
}

std::optional<Origin> origin_of_campaign(const std::string& database, const std::string& scenario) {
  try {
    fuzz::CampaignFile campaign(database, fuzz::Access::read);
    sqlite::Query latest = campaign.database().query(
        "SELECT definition FROM campaigns JOIN scenarios "
        "ON name = iif(?1 = '', campaigns.scenarios ->> 0, ?1) "
        "ORDER BY campaigns.id DESC, scenarios.id DESC",
        scenario);
    return origin_in(database, input::parse_json(latest.step() ? latest.text(0) : "", database));
  } catch (const std::exception&) {
    return std::nullopt;
  }
}

void refuse_other_traces(const std::vector<std::string>& traces) {
  for (const std::string& trace : traces) {
    const faults::Json scenario = scenario_in(trace, "");
    if (scenario.is_object() && !scenario.contains(kScenarioMember)) {
      throw faults::InputError(trace +
                               ": expected the trace of a Compose file, got one of another system");
    }
  }
}

std::string find_file(const Origin& origin) {
  namespace fs = std::filesystem;
  std::string noted = origin.scenario.at(kScenarioMember).at("file");
  const auto find_above = [&](fs::path folder) -> std::string {
    while (folder != folder.parent_path()) {
      folder = folder.parent_path();
      if (fs::exists(folder / noted)) {
        return folder / noted;
      }
    }
    return {};
  };
  const std::string near_trace = find_above(fs::absolute(origin.stored_in).lexically_normal());
  if (fs::exists(noted)) {
    if (!near_trace.empty() && !fs::equivalent(near_trace, noted)) {
      traces::say(
          stderr,
          "drawproof: note: this runs {} of the current folder. {} lies in another project; "
          "for that one, add --compose {}\n",
          input::harmless(noted), origin.stored_in, input::harmless(near_trace));
    }
    return noted;
  }
  if (std::string found = near_trace.empty() ? find_above(fs::current_path()) : near_trace;
      !found.empty()) {
    return found;
  }
  throw faults::InputError(origin.stored_in + ": it was made with " + noted +
                           ", which is not there; name the file with --compose");
}

}  // namespace compose
