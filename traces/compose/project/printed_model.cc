#include "traces/compose/project/printed_model.h"

#include <algorithm>
#include <filesystem>

#include "traces/compose/project/entries.h"
#include "traces/compose/project/environment.h"
#include "traces/compose/project/grants.h"
#include "traces/compose/project/loader.h"
#include "traces/compose/project/merge.h"
#include "traces/compose/project/service_keys.h"
#include "traces/compose/project/settings.h"

namespace compose {
namespace {

using faults::Json;

Json plain_json(const Value& value) {
  if (value.is_map()) {
    Json object = Json::object();
    for (const Value& member : value.members()) {
      object[member.key] = plain_json(member);
    }
    return object;
  }
  if (value.is_list()) {
    Json list = Json::array();
    std::ranges::transform(value.items(), std::back_inserter(list), plain_json);
    return list;
  }
  return value ? Json(value.text()) : Json();
}

std::string absolute_path(const Value& value, const std::string& written) {
  std::string path = std::filesystem::absolute(value.path(written)).lexically_normal();
  return path.erase(std::max<std::size_t>(path.find_last_not_of('/') + 1, 1));
}

Json json_of_environment(const Environment& environment) {
  Json object = Json::object();
  for (const auto& [name, value] : environment) {
    object[name] = value ? Json(*value) : Json();
  }
  return object;
}

Json json_of_volume(const Value& item) {
  const VolumeEntry entry = volume_entry(item);
  const bool is_bind = entry.type == VolumeEntry::Type::bind;
  Json json{{"type", Words{"volume", "bind", "tmpfs"}.at(static_cast<std::size_t>(entry.type))}};
  if (!entry.source.empty()) {
    json["source"] = is_bind ? absolute_path(item, entry.source) : entry.source;
  }
  json["target"] = entry.target;
  if (entry.is_read_only) {
    json["read_only"] = "true";
  }
  if (!entry.copies_image) {
    json["volume"]["nocopy"] = "true";
  }
  if (!entry.subpath.empty()) {
    json["volume"]["subpath"] = entry.subpath;
  }
  return json;
}

Json json_of_item(const Value& item) {
  if (item.key == "volumes") {
    return json_of_volume(item);
  }
  if (item.key == "secrets" || item.key == "configs") {
    const GrantEntry entry = grant_entry(item);
    return {{"source", entry.source}, {"target", entry.target}};
  }
  Json json = plain_json(item);
  if (item.key == "post_start" && item.is_map()) {
    json["command"] = item["command"].command();
    if (item["environment"]) {
      json["environment"] = json_of_environment(listed_environment(item["environment"]));
    }
  }
  return json;
}

Json json_of_key(const Value& value) {
  const std::string& key = value.key;
  if (key == "command" || key == "entrypoint") {
    return value.command();
  }
  if (key == "depends_on" || key == "networks") {
    const Node::Ptr map = as_map(value.reading, std::make_shared<Node>(value.node), key);
    return plain_json(Value(value.reading, *map, key));
  }
  if (key == "build") {
    const Value context = value.is_map() ? value["context"] : value;
    return {{"context", absolute_path(context ? context : value, context.text_or("."))}};
  }
  if (value.is_list() || key == "tmpfs") {
    Json list = Json::array();
    std::ranges::transform(value.items(), std::back_inserter(list), json_of_item);
    return list;
  }
  Json json = plain_json(value);
  if (const Value test = value["test"]; key == "healthcheck" && test && !test.is_list()) {
    json["test"] = {"CMD-SHELL", test.text()};
  }
  return json;
}

Json json_of_service(const Value& keys) {
  Words others = kIgnoredKeys;
  others.insert(others.end(), kRefusedKeys.begin(), kRefusedKeys.end());
  keys.allow(kServiceKeys, others);
  Json json = Json::object();
  for (const Value& member : keys.members()) {
    if (member && std::ranges::count(kServiceKeys, member.key) != 0 && member.key != "env_file" &&
        member.key != "environment") {
      json[member.key] = json_of_key(member);
    }
  }
  const Environment environment = environment_of(keys);
  if (!environment.empty()) {
    json["environment"] = json_of_environment(environment);
  }
  // Secrets are found by the variables and arguments that services get.
  Service& service = keys.reading.project.services.emplace_back();
  service.name = keys.key;
  service.program.arguments = json.value("command", Words());
  service.health =
      HealthCheck{.command = json.value(Json::json_pointer("/healthcheck/test"), Words())};
  Words& entries = service.program.environment.emplace();
  for (const auto& [name, value] : environment) {
    entries.push_back(name + "=" + value.value_or(""));
  }
  return json;
}

bool is_used(const Json& services, const char* kind, const std::string& name) {
  return std::ranges::any_of(services, [&](const Json& service) {
    return std::ranges::any_of(service.value(kind, Json::array()),
                               [&](const Json& item) { return item.value("source", "") == name; });
  });
}

Json json_of_document(const Value& top) {
  top.allow(kTopKeys);
  Json json{{"name", top.reading.variables.find("COMPOSE_PROJECT_NAME").value_or("")}};
  read_secret_names(top["x-drawproof"]);
  note_declared_secrets(top);
  for (const Value& keys : top["services"].members()) {
    if (is_in_profile(keys)) {
      json["services"][keys.key] = json_of_service(keys);
    }
  }
  for (const char* const kind : {"volumes", "secrets", "configs"}) {
    for (const Value& keys : top[kind].members()) {
      if (!is_used(json["services"], kind, keys.key)) {
        continue;
      }
      Json& own = json[kind][keys.key] = keys ? plain_json(keys) : Json::object();
      if (const Value file = keys["file"]) {
        own["file"] = absolute_path(file, file.text());
      }
    }
  }
  if (top["x-drawproof"]) {
    json["x-drawproof"] = plain_json(top["x-drawproof"]);
  }
  return json;
}

void redact(const traces::Redactor& redactor, Json& json) {
  if (json.is_string()) {
    json = redactor.redacted(json.get<std::string>());
  } else if (json.is_structured()) {
    for (Json& part : json) {
      redact(redactor, part);
    }
  }
}

}  // namespace

std::string printed_model(const Words& files, const Variables::Lookup& outside) {
  Project project{
      .name = {}, .file = files.front(), .more_files = {files.begin() + 1, files.end()}};
  Reading reading{Variables(outside), project};
  try {
    const Node::Ptr document = load_document(reading);
    Json json = json_of_document(Value(reading, *document, ""));
    redact(redactor_of(reading.hidden_secrets()), json);
    return json.dump(2, ' ', true, Json::error_handler_t::replace);
  } catch (const faults::InputError& error) {
    throw faults::InputError(redactor_of(reading.hidden_secrets()).redacted(error.what()));
  }
}

}  // namespace compose
