#include "properties/engine/observed/coverage.h"

#include <algorithm>

#include "properties/engine/observed/seen.h"
#include "system/text/text.h"

namespace aim {

namespace {

bool has_total(const Coverage& coverage) { return coverage.aims >= coverage.tried; }

}  // namespace

std::string words_of(const Coverage& coverage) {
  const std::string sites =
      fmt::format("{}{} site{}", coverage.sites == kSitesLimit ? "only the first " : "",
                  coverage.sites, coverage.sites == 1 ? "" : "s");
  return has_total(coverage)
             ? fmt::format("{}, {} of {} aimed faults tried", sites, coverage.tried, coverage.aims)
             : fmt::format("{}, {} aimed faults tried (how many were left is not recorded)", sites,
                           coverage.tried);
}

std::string rows_of(const Coverage& coverage) {
  if (coverage.sites == 0) {
    return coverage.runs == 0 ? "" : "Aimed          no call between two services was seen\n";
  }
  std::string rows = fmt::format("Aimed          {}, in {} run{}\n", words_of(coverage),
                                 coverage.runs, coverage.runs == 1 ? "" : "s");
  if (const auto& [aims, tried, without_effect] = coverage.at_provider; aims > 0) {
    rows += fmt::format("At provider    {} of {} single faults tried; {} have no effect\n", tried,
                        aims, without_effect);
  }
  return rows;
}

std::string words_of_untried(const Coverage& coverage) {
  std::vector<std::string> parts;
  if (const std::uint64_t left = coverage.untried(); left > 0) {
    parts.push_back(fmt::format("{} aimed fault{} not tried (--json has {})", left,
                                left == 1 ? " was" : "s were",
                                coverage.left.size() < left ? "the next ones" : "the list"));
  }
  if (coverage.shared > 0) {
    parts.push_back(fmt::format("{} shared a run with other faults, which can hide a failure",
                                coverage.shared));
  }
  return fmt::format("{}", fmt::join(parts, "; "));
}

faults::Json json_of(const Coverage& coverage) {
  faults::Json json{{"sites", coverage.sites},
                    {"faults", has_total(coverage) ? faults::Json(coverage.aims) : faults::Json()},
                    {"tried", coverage.tried},
                    {"not_alone", coverage.shared},
                    {"runs", coverage.runs},
                    {"left", coverage.left}};
  if (const auto& [aims, tried, without_effect] = coverage.at_provider; aims > 0) {
    json["at_provider"] = {{"faults", aims}, {"tried", tried}, {"without_effect", without_effect}};
  }
  return json;
}

Coverage coverage_from(const faults::Json& json) {
  const faults::Json at_provider = json.value("at_provider", faults::Json::object());
  const auto count = [&](const char* name) { return at_provider.value(name, std::uint64_t{0}); };
  return {.sites = json.at("sites"),
          .aims = json.at("faults"),
          .tried = json.at("tried"),
          .shared = json.value("not_alone", std::uint64_t{0}),
          .runs = json.at("runs"),
          .left = json.at("left"),
          .at_provider = {.aims = count("faults"),
                          .tried = count("tried"),
                          .without_effect = count("without_effect")}};
}

}  // namespace aim
