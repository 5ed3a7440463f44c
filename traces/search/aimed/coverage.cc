#include "traces/search/aimed/coverage.h"

#include <algorithm>

#include "traces/plain_text.h"
#include "traces/search/aimed/seen.h"
#include "traces/text.h"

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

std::string rows_of(const Coverage& coverage, bool names_left) {
  constexpr std::size_t kNamed = 3;
  constexpr std::size_t kLongest_bytes = 160;
  if (coverage.sites == 0) {
    return coverage.runs == 0 ? "" : "Aimed          no call between two services was seen\n";
  }
  std::string rows = fmt::format("Aimed          {}, in {} run{}\n", words_of(coverage),
                                 coverage.runs, coverage.runs == 1 ? "" : "s");
  if (!names_left) {
    return rows;
  }
  if (const auto& [aims, tried, without_effect] = coverage.at_provider; aims > 0) {
    rows += fmt::format("At provider    {} of {} single faults tried; {} have no effect\n", tried,
                        aims, without_effect);
  }
  if (coverage.shared > 0) {
    rows += fmt::format(
        "Not alone      {} of those tried had other faults in the same run, which "
        "can hide a failure; a longer search tries each alone\n",
        coverage.shared);
  }
  for (std::size_t i = 0; i < std::min(kNamed, coverage.left.size()); ++i) {
    const std::string& left = coverage.left[i];
    rows += fmt::format("{:15}{}{}\n", i == 0 ? "Not tried" : "",
                        traces::plain_text(left.substr(0, kLongest_bytes)),
                        left.size() > kLongest_bytes ? "..." : "");
  }
  if (coverage.left.size() > kNamed) {
    rows +=
        fmt::format("{:15}and {} more, which --json lists\n", "", coverage.left.size() - kNamed);
  }
  return rows;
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
