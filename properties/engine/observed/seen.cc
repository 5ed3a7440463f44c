#include "properties/engine/observed/seen.h"

#include <algorithm>

#include "faults/input.h"

namespace aim {
namespace {

using faults::Json;

// Campaigns of earlier releases lack the members that are read with a default.
SeenSite site_from(const Json& json) {
  SeenSite site{.site = {.caller = json.at("caller"),
                         .callee = json.at("callee"),
                         .operation = json.at("operation"),
                         .serving = json.at("serving"),
                         .writes = json.value("writes", std::vector<std::string>())},
                .access = json.at("access"),
                .repeat = json.at("repeat"),
                .role = json.value("role", Role::effect),
                .gap_before = json.value("gap_before", Gap::none),
                .gap_after = json.value("gap_after", Gap::none)};
  for (const Json& row : json.at("calls")) {
    SeenCall call{.at_us = row.at(0),
                  .took_us = row.at(1),
                  .closed_after_us = row.at(2),
                  .outcome = row.at(3)};
    if (row.size() > 4) {
      call.request = row.at(4);
      call.number = row.at(5);
      call.work = row.at(6);
      call.is_late = row.at(7);
      call.awaits_commit = row.size() > 8 && row.at(8).get<bool>();
    }
    site.calls.push_back(std::move(call));
  }
  return site;
}

Json json_of(const SeenSite& seen) {
  Json rows = Json::array();
  for (const SeenCall& call : seen.calls) {
    rows.push_back(
        Json::array({call.at_us, call.took_us, call.closed_after_us, call.outcome, call.request,
                     call.number, call.work, call.is_late, call.awaits_commit}));
  }
  return {{"caller", seen.site.caller},
          {"callee", seen.site.callee},
          {"operation", seen.site.operation},
          {"serving", seen.site.serving},
          {"writes", seen.site.writes},
          {"access", seen.access},
          {"repeat", seen.repeat},
          {"role", seen.role},
          {"gap_before", seen.gap_before},
          {"gap_after", seen.gap_after},
          {"calls", rows}};
}

SeenRace race_from(const Json& json) {
  SeenRace race{.kind = json.at("kind"),
                .site = json.at("site"),
                .rival = json.at("rival"),
                .has_later_commit = json.at("commit"),
                .has_evidence = json.value("evidence", true)};
  for (const Json& row : json.at("delays")) {
    race.delays.push_back(
        {.call = row.at(0), .until_rival_us = row.at(1), .rival_call = row.at(2)});
    if (row.size() > 3) {
      race.delays.back().rival_end = Place{.site = row.at(3), .call = row.at(4)};
    }
  }
  return race;
}

Json json_of(const SeenRace& race) {
  Json rows = Json::array();
  for (const SeenRace::Delay& delay : race.delays) {
    rows.push_back(Json::array({delay.call, delay.until_rival_us, delay.rival_call}));
    if (delay.rival_end) {
      rows.back().push_back(delay.rival_end->site);
      rows.back().push_back(delay.rival_end->call);
    }
  }
  return {{"kind", race.kind},
          {"site", race.site},
          {"rival", race.rival},
          {"commit", race.has_later_commit},
          {"evidence", race.has_evidence},
          {"delays", rows}};
}

Seen parsed(const std::string& text) {
  const auto json = Json::parse(text);
  Seen seen{.sites = {}, .struck_us = json.at("struck_us").get<std::vector<std::int64_t>>()};
  json.at("outcomes").get_to(seen.outcomes);
  for (const Json& each : json.at("sites")) {
    seen.sites.push_back(site_from(each));
  }
  for (const Json& each : json.value("races", Json::array())) {
    seen.races.push_back(race_from(each));
  }
  for (const Json& each : json.value("replicas", Json::array())) {
    seen.replicas.push_back({.primary = each.at(0), .site = each.at(1)});
  }
  for (const Json& each : json.value("last_invalidations", Json::array())) {
    seen.last_invalidations.push_back({.site = each.at(0), .call = each.at(1)});
  }
  if (json.contains("lease")) {
    seen.lease = {.first_us = json.at("lease").at(0), .lasts_ms = json.at("lease").at(1)};
  }
  return seen;
}

bool is_among(const Place& it, const std::vector<SeenSite>& sites) {
  return it.site < sites.size() && it.call < sites[it.site].calls.size();
}

bool names_known_calls(const SeenRace& race, const std::vector<SeenSite>& sites) {
  const auto is_known = [&](const Place& it) { return is_among(it, sites); };
  return race.kind <= SeenRace::Kind::unlocked_check && !race.delays.empty() &&
         is_known({race.site, 0}) &&
         (race.kind != SeenRace::Kind::unlocked_check || !sites[race.site].calls.front().is_late) &&
         std::ranges::all_of(race.delays, [&](const SeenRace::Delay& delay) {
           return is_known({race.site, delay.call}) && is_known({race.rival, delay.rival_call}) &&
                  (!delay.rival_end || is_known(*delay.rival_end));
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
  Json json{{"sites", Json::array()},
            {"struck_us", seen.struck_us},
            {"outcomes", seen.outcomes},
            {"races", Json::array()},
            {"replicas", Json::array()}};
  for (const SeenSite& site : seen.sites) {
    json["sites"].push_back(json_of(site));
  }
  for (const SeenRace& race : seen.races) {
    json["races"].push_back(json_of(race));
  }
  for (const SeenReplica& replica : seen.replicas) {
    json["replicas"].push_back(Json::array({replica.primary, replica.site}));
  }
  for (const Place& it : seen.last_invalidations) {
    json["last_invalidations"].push_back(Json::array({it.site, it.call}));
  }
  if (seen.lease) {
    json["lease"] = Json::array({seen.lease->first_us, seen.lease->lasts_ms});
  }
  return json.dump();
}

std::optional<Seen> seen_from_text(const std::string& text, std::size_t services,
                                   std::size_t faults) {
  const auto fits = [services](const SeenSite& it) {
    return it.site.caller < services && it.site.callee < services && !it.calls.empty();
  };
  try {
    Seen seen = parsed(text);
    const auto is_known = [&](const SeenRace& it) { return names_known_calls(it, seen.sites); };
    const auto is_known_replica = [&](const SeenReplica& it) {
      return it.primary < services && it.site < seen.sites.size();
    };
    if (seen.struck_us.size() == faults && seen.outcomes.size() == faults &&
        std::ranges::all_of(seen.sites, fits) && std::ranges::all_of(seen.races, is_known) &&
        std::ranges::all_of(seen.replicas, is_known_replica) &&
        std::ranges::all_of(seen.last_invalidations,
                            [&](const Place& it) { return is_among(it, seen.sites); })) {
      return seen;
    }
    return std::nullopt;
  } catch (const Json::exception&) {
    return std::nullopt;
  }
}

}  // namespace aim
