#include "traces/aim/seen.h"

#include "faults/input.h"

namespace aim {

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

Seen seen_from_text(const std::string& text) {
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

}  // namespace aim
