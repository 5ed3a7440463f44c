#include "properties/engine/observed/record.h"

#include <algorithm>

#include "properties/rows/schema.h"
#include "system/text/json_text.h"
#include "system/text/text.h"

namespace orders {
namespace {

faults::Json json_of_data(const calls::Footprint& data) {
  return traces::json_list(
      data, [](const calls::Touch& it) { return faults::Json::array({it.store, it.name}); });
}

calls::Footprint data_from(const faults::Json& json) {
  calls::Footprint data;
  for (const faults::Json& touch : json) {
    data.push_back({.store = touch.at(0), .name = touch.at(1), .mode = calls::Mode::commit});
  }
  return data;
}

faults::Json json_of_lease(const Lease& lease) {
  return faults::Json::array(
      {lease.operation, lease.lasts_ms, json_of_data(lease.data), lease.is_deadline});
}

Lease lease_from(const faults::Json& json) {
  return {.operation = json.at(0),
          .lasts_ms = json.at(1),
          .data = data_from(json.at(2)),
          .is_deadline = json.at(3)};
}

faults::Json json_of_group(const Group& group) {
  const auto member_json = [](const Member& it) {
    return faults::Json::array({it.operation, it.number, it.is_duplicate});
  };
  faults::Json json{{"members", traces::json_list(group.members, member_json)},
                    {"names", group.names},
                    {"numbers", group.numbers},
                    {"span_ms", group.span_ms},
                    {"has_long_request", group.has_long_request},
                    {"has_job", group.has_job},
                    {"leases", traces::json_list(group.leases, json_of_lease)}};
  if (const std::optional<Repetition>& it = group.repetition) {
    json["repetition"] = faults::Json::array({it->caller, it->callee, it->number, it->repeat});
  }
  return json;
}

Group group_from(const faults::Json& json) {
  Group group{.members = {},
              .names = json.at("names").get<std::vector<std::string>>(),
              .numbers = json.at("numbers").get<std::vector<std::size_t>>(),
              .span_ms = json.at("span_ms"),
              .has_long_request = json.at("has_long_request"),
              .has_job = json.at("has_job")};
  for (const faults::Json& member : json.at("members")) {
    group.members.push_back({member.at(0), member.at(1), member.at(2)});
  }
  std::ranges::transform(json.at("leases"), std::back_inserter(group.leases), lease_from);
  if (json.contains("repetition")) {
    const faults::Json& it = json.at("repetition");
    group.repetition = {
        .caller = it.at(0), .callee = it.at(1), .number = it.at(2), .repeat = it.at(3)};
  }
  return group;
}

faults::Json json_of_choices(const std::vector<AlikeGroups>& all) {
  return traces::json_list(
      all, [](const AlikeGroups& it) { return traces::json_list(it, json_of_group); });
}

}  // namespace

calls::Footprint whole_data_of(const calls::Footprint& footprint) {
  calls::Footprint data;
  for (const calls::Touch& touch : footprint) {
    add_touches(data, {{.store = touch.store, .name = touch.name, .mode = calls::Mode::commit}});
  }
  return data;
}

std::shared_ptr<const calls::Schema> schema_in(const faults::Json& schema_facts) {
  return std::make_shared<calls::Schema>(rows::schema_from(rows::tables_from(schema_facts)));
}

std::string to_text(const Record& record) {
  using faults::Json;
  const auto turn_json = [](const exhaustive::Turn& turn) {
    return Json::array({turn.process, turn.enabled.to_ulong(), turn.asleep.to_ulong(),
                        turn.conflicts, turn.enabled_by ? Json(*turn.enabled_by) : Json(),
                        turn.surprises, turn.suspected, turn.is_private});
  };
  return traces::dumped({{"requests", record.requests},
                         {"first_operation", record.first_operation},
                         {"groups", json_of_choices(record.groups)},
                         {"background_writes", record.background_writes},
                         {"job_operations", record.job_operations},
                         {"schema_facts", record.schema_facts},
                         {"turns", traces::json_list(record.turns, turn_json)},
                         {"operations", record.operations},
                         {"with_stored_code", record.with_stored_code},
                         {"final_rows", record.final_rows},
                         {"written_tables", record.written_tables},
                         {"deadlocked_data", json_of_data(record.deadlocked_data)},
                         {"parallel_turns", record.parallel_turns},
                         {"lacks_catalog", record.lacks_catalog},
                         {"names", record.names},
                         {"is_redundant", record.is_redundant},
                         {"from_ms", record.from_ms},
                         {"until_ms", record.until_ms},
                         {"background_calls", record.background_calls},
                         {"changed_operations", record.changed_operations},
                         {"gaps", record.gaps},
                         {"has_held_too_long", record.has_held_too_long},
                         {"final_state", record.final_state}});
}

Record record_from_text(const std::string& text) {
  const auto json = faults::Json::parse(text);
  Record record{.requests = json.at("requests"),
                .first_operation = json.at("first_operation"),
                .background_writes = json.at("background_writes").get<std::set<std::string>>(),
                .job_operations = json.at("job_operations").get<std::set<std::string>>(),
                .schema_facts = json.at("schema_facts"),
                .operations = json.at("operations").get<std::vector<std::string>>(),
                .with_stored_code = json.at("with_stored_code").get<std::set<std::string>>(),
                .final_rows = json.at("final_rows"),
                .written_tables = json.at("written_tables").get<std::set<std::string>>(),
                .deadlocked_data = data_from(json.at("deadlocked_data")),
                .parallel_turns = json.at("parallel_turns").get<std::set<std::size_t>>(),
                .lacks_catalog = json.at("lacks_catalog"),
                .names = json.at("names").get<std::vector<std::string>>(),
                .is_redundant = json.at("is_redundant"),
                .from_ms = json.at("from_ms"),
                .until_ms = json.at("until_ms"),
                .background_calls = json.at("background_calls"),
                .changed_operations = json.at("changed_operations").get<std::set<std::string>>(),
                .gaps = json.at("gaps").get<std::set<std::string>>(),
                .has_held_too_long = json.at("has_held_too_long"),
                .final_state = json.at("final_state")};
  for (const faults::Json& alike : json.at("groups")) {
    std::ranges::transform(alike, std::back_inserter(record.groups.emplace_back()), group_from);
  }
  for (const faults::Json& row : json.at("turns")) {
    exhaustive::Turn& turn = record.turns.emplace_back(
        exhaustive::Turn{.process = row.at(0),
                         .enabled = row.at(1).get<std::uint64_t>(),
                         .asleep = row.at(2).get<std::uint64_t>(),
                         .conflicts = row.at(3).get<std::vector<std::size_t>>(),
                         .surprises = row.at(5).get<std::vector<std::size_t>>(),
                         .suspected = row.at(6).get<std::vector<std::size_t>>(),
                         .is_private = row.at(7)});
    if (!row.at(4).is_null()) {
      turn.enabled_by = row.at(4).get<std::size_t>();
    }
  }
  return record;
}

}  // namespace orders
