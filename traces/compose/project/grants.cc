#include "traces/compose/project/grants.h"

#include <algorithm>
#include <filesystem>

#include "system/input/nearest.h"
#include "traces/compose/project/entries.h"

namespace compose {
namespace {

// Notes it without a final line break, because programs strip that before they use a secret.
void note_secret(Reading& reading, const std::string& name, std::string content) {
  content.erase(0, content.starts_with("\xEF\xBB\xBF") ? 3 : 0);
  content.erase(content.find_last_not_of(" \r\n") + 1);
  if (!content.empty() && !reading.listed.not_secret.contains(name)) {
    std::ranges::move(secrets_in_file("secret " + name, content),
                      std::back_inserter(reading.secrets_of_files));
  }
}

// A trace has no secret, and the machine that replays it may lack the file.
void grant_file(const Value& file, const GrantEntry& entry, bool is_secret, Service& service) {
  Project& project = file.reading.project;
  if (std::error_code error; is_secret && project.is_for_trace &&
                             !std::filesystem::exists(file.path(file.text()), error)) {
    project.stood_in.insert(entry.source);
    service.program.files[entry.target] = "stand-in-for-the-secret-value-of-" + entry.source;
    note_secret(file.reading, entry.source, service.program.files[entry.target]);
    return;
  }
  const std::string& real = service.program.mounts[entry.target] = file.real_path(file.text());
  if (!is_secret) {
    return;
  }
  if (std::error_code error; !std::filesystem::is_regular_file(real, error)) {
    file.expected("a regular file");
  }
  note_secret(file.reading, entry.source,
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
    const InScope scope(item.reading.variables, variable.node);
    if (is_secret && !item.reading.listed.not_secret.contains(entry.source)) {
      item.reading.listed.secret.insert(variable.text());
    }
    const std::optional<std::string> value = item.reading.variables.find(variable.text());
    if (!value) {
      variable.fail("the variable " + variable.text() + " must be set");
    }
    service.program.files[entry.target] = *value;
  } else if (keys["content"] && !is_secret) {
    service.program.files[entry.target] = keys["content"].text();
  } else if (keys["external"]) {
    keys["external"].fail("only an engine has its content. In a further Compose file, write  " +
                          item.key + ": {" + entry.source + ": !override {file: ./FILE}}");
  } else {
    keys.fail(is_secret ? "expected file or environment" : "expected file, environment or content");
  }
}

}  // namespace

void note_declared_secrets(const Value& top) {
  Reading& reading = top.reading;
  for (const Value& keys : top["secrets"].members()) {
    std::error_code error;
    if (const Value file = keys["file"];
        file && std::filesystem::is_regular_file(file.path(file.text()), error)) {
      note_secret(reading, keys.key,
                  input::read_text_file(file.path(file.text()), kLargestFile_bytes));
    } else if (const Value variable = keys["environment"]) {
      const InScope scope(reading.variables, variable.node);
      note_secret(reading, keys.key, reading.variables.find(variable.text()).value_or(""));
    }
  }
}

void read_grants(const Value& keys, const Value& top, Service& service) {
  for (const char* const key : {"configs", "secrets"}) {
    for (const Value& item : keys[key].items()) {
      grant(item, top[key], service);
    }
  }
}

}  // namespace compose
