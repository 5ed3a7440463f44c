#include "traces/aim/seen.h"

#include <algorithm>

#include "faults/input.h"

namespace aim {
namespace {

Seen parsed(const std::string& text) {
  const auto json = faults::Json::parse(text);
  Seen seen{.sites = {}, .struck_us = json.at("struck_us").get<std::vector<std::int64_t>>()};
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
  return seen;
}

}  // namespace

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
  return Json{{"sites", sites}, {"struck_us", seen.struck_us}}.dump();
}

std::optional<Seen> seen_from_text(const std::string& text, std::size_t services,
                                   std::size_t faults) {
  const auto fits = [services](const SeenSite& it) {
    return it.site.caller < services && it.site.callee < services && !it.calls.empty();
  };
  try {
    Seen seen = parsed(text);
    if (seen.struck_us.size() == faults && std::ranges::all_of(seen.sites, fits)) {
      return seen;
    }
    return std::nullopt;
  } catch (const faults::Json::exception&) {
    return std::nullopt;
  }
}

}  // namespace aim
