#include "traces/compose/project/grants.h"

#include <algorithm>
#include <filesystem>
#include <sstream>

#include "system/input/nearest.h"
#include "traces/compose/project/entries.h"

namespace compose {
namespace {

// Notes it without a final line break, because programs strip that before they use a secret.
void note_secret(Reading& reading, const std::string& name, const std::string& shown_name,
                 std::string content) {
  content.erase(0, content.starts_with("\xEF\xBB\xBF") ? 3 : 0);
  content.erase(content.find_last_not_of(" \r\n") + 1);
  if (!content.empty() && !reading.listed.not_secret.contains(name)) {
    std::ranges::move(secrets_in_file(shown_name, content),
                      std::back_inserter(reading.secrets_of_files));
  }
}

void note_secret_of_file(Reading& reading, const std::string& name, std::string content) {
  note_secret(reading, name, "secret " + name, std::move(content));
}

// `keys`: those that declare a config with `content`.
void note_secrets_of_config(const Value& keys) {
  std::istringstream lines(keys["content"].text());
  std::ranges::move(secrets_in_settings(keys.key, lines, keys.reading.listed),
                    std::back_inserter(keys.reading.secrets_of_files));
}

// `keys`: those that declare a secret or a config. Null: its variable is not set.
std::optional<std::string> value_from_environment(const Value& keys, bool is_secret) {
  Reading& reading = keys.reading;
  const Value variable = keys["environment"];
  const InScope scope(reading.variables, variable.node);
  std::optional<std::string> value = reading.variables.find(variable.text());
  if (is_secret && !reading.listed.not_secret.contains(keys.key)) {
    reading.listed.secret.insert(variable.text());
    note_secret(reading, keys.key, variable.text(), value.value_or(""));
  }
  return value;
}

// A trace has no secret, and the machine that replays it may lack the file.
void grant_file(const Value& file, const GrantEntry& entry, bool is_secret, Service& service) {
  Project& project = file.reading.project;
  if (std::error_code error; is_secret && project.is_for_trace &&
                             !std::filesystem::exists(file.path(file.text()), error)) {
    project.stood_in.insert(entry.source);
    service.program.files[entry.target] = "stand-in-for-the-secret-value-of-" + entry.source;
    note_secret_of_file(file.reading, entry.source, service.program.files[entry.target]);
    return;
  }
  const std::string& real = service.program.mounts[entry.target] = file.real_path(file.text());
  if (!is_secret) {
    return;
  }
  if (std::error_code error; !std::filesystem::is_regular_file(real, error)) {
    file.expected("a regular file");
  }
  note_secret_of_file(file.reading, entry.source,
                      input::read_text_file(project.files.emplace_back(real), kLargestFile_bytes));
}

void grant(const Value& item, const Value& declared, Service& service) {
  const GrantEntry entry = grant_entry(item);
  const bool is_secret = item.key == "secrets";
  const Value keys = declared[entry.source];
  if (!keys) {
    Words names;
    std::ranges::transform(declared.members(), std::back_inserter(names), &Value::key);
    item.fail(entry.source + " is not among the " + item.key + " at the top" +
              input::did_you_mean(entry.source, names));
  }
  keys.allow({"file", "environment", "content", "external", "name", "labels"},
             {"driver", "driver_opts", "template_driver"});
  service.program.mounts.erase(entry.target);
  if (keys["file"]) {
    grant_file(keys["file"], entry, is_secret, service);
  } else if (const Value variable = keys["environment"]) {
    const std::optional<std::string> value = value_from_environment(keys, is_secret);
    if (!value) {
      variable.fail("the variable " + variable.text() + " must be set");
    }
    service.program.files[entry.target] = *value;
  } else if (keys["content"] && !is_secret) {
    service.program.files[entry.target] = keys["content"].text();
    note_secrets_of_config(keys);
  } else if (keys["external"]) {
    keys["external"].fail("only an engine has its content. In a further Compose file, write  " +
                          item.key + ": {" + entry.source + ": !override {file: ./FILE}}");
  } else {
    keys.fail(is_secret ? "expected file or environment" : "expected file, environment or content");
  }
}

}  // namespace

void note_declared_secrets(const Value& top) {
  for (const Value& keys : top["secrets"].members()) {
    std::error_code error;
    if (const Value file = keys["file"];
        file && std::filesystem::is_regular_file(file.path(file.text()), error)) {
      note_secret_of_file(top.reading, keys.key,
                          input::read_text_file(file.path(file.text()), kLargestFile_bytes));
    } else if (keys["environment"]) {
      value_from_environment(keys, true);
    }
  }
  for (const Value& keys : top["configs"].members()) {
    if (keys["content"]) {
      note_secrets_of_config(keys);
    }
  }
}

void read_grants(const Value& keys, const Value& top, Service& service) {
  for (const char* const key : {"configs", "secrets"}) {
    for (const Value& item : keys[key].items()) {
      keys.reading.attempt([&] { grant(item, top[key], service); });
    }
  }
}

}  // namespace compose
