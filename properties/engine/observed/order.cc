#include "properties/engine/observed/order.h"

#include <algorithm>

#include "faults/fault.h"
#include "system/text/text.h"

namespace orders {
namespace {

std::vector<std::string> texts_or_none(faults::Fields& fields, const char* name) {
  return fields.has(name) ? fields.texts(name) : std::vector<std::string>();
}

void check_machines(const faults::Fields& fields, const char* name,
                    const std::vector<std::string>& machines, const faults::Json& hosts) {
  for (const std::string& machine : machines) {
    if (std::ranges::none_of(hosts, [&](const auto& host) { return host.at("name") == machine; })) {
      fields.fail(name, "names of hosts; there is no host \"" + machine + "\"");
    }
  }
}

}  // namespace

faults::Json to_json(const Order& order) {
  faults::Json json = faults::Json::object();
  for (const auto& [name, texts] : {std::pair("clients", &order.clients),
                                    {"providers", &order.providers},
                                    {"only", &order.only},
                                    {"whole", &order.whole},
                                    {"jobs", &order.jobs}}) {
    if (!texts->empty()) {
      json[name] = *texts;
    }
  }
  json["requests"] = traces::json_list(order.members, [](const Member& member) {
    faults::Json named{{"operation", member.operation}, {"number", member.number}};
    if (member.is_duplicate) {
      named["duplicate"] = true;
    }
    return named;
  });
  json["wait_ms"] = order.wait_ms;
  json["turns"] = order.turns;
  if (order.splits) {
    json["splits"] = true;
  }
  if (order.pause_ms > 0) {
    json["pause_ms"] = order.pause_ms;
  }
  if (order.slow_turn) {
    json["slow_turn"] = *order.slow_turn;
  }
  return json;
}

std::optional<Order> order_in(const faults::Json& scenario, const std::string& where) {
  if (!scenario.contains(kOrderMember)) {
    return std::nullopt;
  }
  faults::Fields fields(scenario.at(kOrderMember), where + "." + kOrderMember);
  Order order{
      .clients = texts_or_none(fields, "clients"),
      .providers = texts_or_none(fields, "providers"),
      .only = texts_or_none(fields, "only"),
      .wait_ms = fields.integer("wait_ms", 0, faults::kDay_ms),
      .splits = fields.boolean_or("splits", false),
      .whole = texts_or_none(fields, "whole"),
      .jobs = texts_or_none(fields, "jobs"),
      .pause_ms = fields.has("pause_ms") ? fields.integer("pause_ms", 1, faults::kDay_ms) : 0};
  check_machines(fields, "clients", order.clients, scenario.at("hosts"));
  check_machines(fields, "providers", order.providers, scenario.at("hosts"));
  for (const faults::Json& each : fields.array("requests")) {
    faults::Fields member(each,
                          fmt::format("{}[{}]", fields.path("requests"), order.members.size()));
    order.members.push_back({member.text("operation"), member.integer("number", 1, INT32_MAX),
                             member.boolean_or("duplicate", false)});
    member.finish();
  }
  if (order.members.size() > kMostMembers) {
    fields.fail("requests", fmt::format("at most {} requests", kMostMembers));
  }
  for (const faults::Json& turn : fields.array("turns")) {
    const std::size_t places = order.members.size() + (order.pause_ms > 0 ? 1 : 0);
    if (!turn.is_number_unsigned() || turn.get<std::size_t>() >= places) {
      fields.fail("turns", "places in `requests`, counted from 0");
    }
    order.turns.push_back(turn.get<std::size_t>());
  }
  if (fields.has("slow_turn")) {
    order.slow_turn = fields.integer("slow_turn", 0, kMostTurns);
  }
  fields.finish();
  return order;
}

}  // namespace orders
