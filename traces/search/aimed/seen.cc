#include "traces/search/aimed/seen.h"

#include <algorithm>

#include "faults/input.h"

namespace aim {
namespace {

Seen parsed(const std::string& text) {
  const auto json = faults::Json::parse(text);
  Seen seen{.sites = {}, .struck_us = json.at("struck_us").get<std::vector<std::int64_t>>()};
  json.at("outcomes").get_to(seen.outcomes);
  for (const faults::Json& each : json.at("sites")) {
    SeenSite& site = seen.sites.emplace_back(SeenSite{.site = {.caller = each.at("caller"),
                                                               .callee = each.at("callee"),
                                                               .operation = each.at("operation"),
                                                               .serving = each.at("serving")},
                                                      .access = each.at("access"),
                                                      .repeat = each.at("repeat")});
    for (const faults::Json& row : each.at("calls")) {
      site.calls.push_back({.at_us = row.at(0),
                            .took_us = row.at(1),
                            .closed_after_us = row.at(2),
                            .outcome = row.at(3)});
    }
  }
  for (const faults::Json& each : json.value("races", faults::Json::array())) {
    SeenRace& race = seen.races.emplace_back(SeenRace{.kind = each.at("kind"),
                                                      .site = each.at("site"),
                                                      .rival = each.at("rival"),
                                                      .has_later_commit = each.at("commit")});
    for (const faults::Json& row : each.at("delays")) {
      race.delays.push_back(
          {.call = row.at(0), .until_rival_us = row.at(1), .rival_call = row.at(2)});
    }
  }
  return seen;
}

bool names_known_calls(const SeenRace& race, const std::vector<SeenSite>& sites) {
  return race.site < sites.size() && race.rival < sites.size() &&
         race.kind <= SeenRace::Kind::unknown &&
         std::ranges::all_of(
             race.delays,
             [&](const SeenRace::Delay& delay) {
               return delay.call < sites[race.site].calls.size() &&
                      delay.rival_call < sites[race.rival].calls.size();
             });
}

}  // namespace

traces::BlindSpot::Kind blind_spot_for(faults::Outcome outcome) {
  using enum traces::BlindSpot::Kind;
  if (outcome == faults::Outcome::cut_short) {
    return fault_cut_short;
  }
  return outcome == faults::Outcome::no_effect ? fault_without_effect : fault_never_struck;
}

std::string to_text(const Seen& seen) {
  using faults::Json;
  Json sites = Json::array();
  for (const auto& [site, access, repeat, calls] : seen.sites) {
    Json rows = Json::array();
    for (const SeenCall& call : calls) {
      rows.push_back(Json::array({call.at_us, call.took_us, call.closed_after_us, call.outcome}));
    }
    sites.push_back({{"caller", site.caller},
                     {"callee", site.callee},
                     {"operation", site.operation},
                     {"serving", site.serving},
                     {"access", access},
                     {"repeat", repeat},
                     {"calls", rows}});
  }
  Json races = Json::array();
  for (const SeenRace& race : seen.races) {
    Json rows = Json::array();
    for (const SeenRace::Delay& delay : race.delays) {
      rows.push_back(Json::array({delay.call, delay.until_rival_us, delay.rival_call}));
    }
    races.push_back({{"kind", race.kind},
                     {"site", race.site},
                     {"rival", race.rival},
                     {"commit", race.has_later_commit},
                     {"delays", rows}});
  }
  return Json{{"sites", sites},
              {"struck_us", seen.struck_us},
              {"outcomes", seen.outcomes},
              {"races", races}}
      .dump();
}

std::optional<Seen> seen_from_text(const std::string& text, std::size_t services,
                                   std::size_t faults) {
  const auto fits = [services](const SeenSite& it) {
    return it.site.caller < services && it.site.callee < services && !it.calls.empty();
  };
  try {
    Seen seen = parsed(text);
    const auto is_known = [&](const SeenRace& it) { return names_known_calls(it, seen.sites); };
    if (seen.struck_us.size() == faults && seen.outcomes.size() == faults &&
        std::ranges::all_of(seen.sites, fits) && std::ranges::all_of(seen.races, is_known)) {
      return seen;
    }
    return std::nullopt;
  } catch (const faults::Json::exception&) {
    return std::nullopt;
  }
}

}  // namespace aim
