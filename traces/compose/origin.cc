#include "traces/compose/origin.h"

#include <filesystem>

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

std::optional<Origin> origin_of_trace(const std::string& trace) {
  if (std::error_code error; !std::filesystem::is_regular_file(trace, error)) {
    return std::nullopt;  // a pipe can be read only once
  }
  try {
    const std::string text = input::read_text_file(trace, input::kInputLimit_bytes);
    if (text.find(kScenarioMember) == std::string::npos) {
      return std::nullopt;  // and a large trace is not parsed twice
    }
    const faults::Json json = input::parse_json(text, trace);
    return json.contains("scenario") ? origin_in(trace, json.at("scenario")) : std::nullopt;
  } catch (const faults::InputError&) {
    return std::nullopt;
  }
}

}  // namespace

std::optional<Origin> origin_of_traces(const std::vector<std::string>& traces) {
  for (const std::string& trace : traces) {
    if (std::optional<Origin> origin = origin_of_trace(trace)) {
      return origin;
    }
  }
  return std::nullopt;
}

std::optional<Origin> origin_of_campaign(const std::string& database) {
  try {
    fuzz::CampaignFile campaign(database, fuzz::Access::read);
    fuzz::Rows latest = campaign.database().query(
        "SELECT definition FROM campaigns JOIN scenarios ON name = campaigns.scenarios ->> 0 "
        "ORDER BY campaigns.id DESC, scenarios.id DESC");
    return origin_in(database, input::parse_json(latest.next() ? latest.text(0) : "", database));
  } catch (const std::exception&) {
    return std::nullopt;
  }
}

std::string find_file(const Origin& origin) {
  const std::string noted = origin.scenario.at(kScenarioMember).at("file");
  std::filesystem::path folder = std::filesystem::absolute(origin.stored_in);
  for (std::filesystem::path file = noted;; file = folder / noted) {
    if (std::filesystem::exists(file)) {
      return file;
    }
    if (folder == folder.parent_path()) {
      throw faults::InputError(origin.stored_in + ": it was made with " + noted +
                               ", which is not there; name the file with --compose");
    }
    folder = folder.parent_path();
  }
}

}  // namespace compose
