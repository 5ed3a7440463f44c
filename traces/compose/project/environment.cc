#include "traces/compose/project/environment.h"

#include <charconv>
#include <filesystem>

#include "system/text/text.h"

namespace compose {
namespace {

// Compose reads an unquoted value as YAML does, and prints it again: 0x10 gives 16, and 3.10 gives
// 3.1. Null: it stays as it is written.
std::optional<std::string> retyped(std::string text) {
  if (text == "True" || text == "TRUE" || text == "False" || text == "FALSE") {
    return text.front() == 'T' ? "true" : "false";
  }
  if (text.find_first_of("0123456789+-.") != 0) {
    return std::nullopt;
  }
  std::erase(text, '_');
  const std::string sign = text.starts_with('-') ? "-" : "";
  const std::string digits = text.substr(text.find_first_of("+-") == 0 ? 1 : 0);
  const char* const end = digits.data() + digits.size();
  for (const auto& [prefix, base] :
       {std::pair<std::string_view, int>("0x", 16), {"0o", 8}, {"0b", 2}, {"0", 8}, {"", 10}}) {
    std::uint64_t number = 0;
    if (digits.starts_with(prefix) && std::from_chars(digits.data() + prefix.size(), end, number,
                                                      base) == std::from_chars_result{end, {}}) {
      return (number == 0 ? "" : sign) + std::to_string(number);
    }
  }
  // Larger and smaller ones would get an exponent.
  constexpr double kSmallest = 1e-4;
  constexpr double kLargest = 1e15;
  double number = 0;
  const bool is_number =
      std::from_chars(digits.data(), end, number) == std::from_chars_result{end, {}};
  return is_number && (number == 0 || (number >= kSmallest && number < kLargest))
             ? std::optional(sign + fmt::format("{}", number))
             : std::nullopt;
}

void add_env_file(const Value& item, const Values& given, Values& values) {
  if (item.is_map()) {
    item.allow({"path", "required", "format"});
  }
  const std::string written = (item.is_map() ? item["path"] : item).text();
  if (std::error_code error; item["required"] && !item["required"].is_true() &&
                             !std::filesystem::exists(item.path(written), error)) {
    return;
  }
  const std::string path = item.reading.project.files.emplace_back(item.real_path(written));
  const InScope scope(item.reading.variables, item.node);
  if (item["format"] && item["format"].choice({"raw"}) == 0) {
    item.reading.variables.read_raw_env_file(path, values);
  } else {
    item.reading.variables.read_env_file(path, values, given);
  }
}

}  // namespace

Environment listed_environment(const Value& given) {
  if (given && !given.is_list() && !given.is_map()) {
    given.expected("a map, or a list of NAME=VALUE");
  }
  Environment environment;
  for (const Value& item : given.is_list() ? given.items() : given.members()) {
    std::string entry = given.is_list() ? item.text() : item.key;
    if (given.is_map() && item) {
      entry +=
          "=" + (item.node.is_plain ? retyped(item.node.text) : std::nullopt).value_or(item.text());
    }
    const std::string name = entry.substr(0, entry.find('='));
    if (name.empty()) {
      item.expected("NAME=VALUE");
    }
    const InScope scope(given.reading.variables, item.node);
    environment[name] =
        name == entry ? given.reading.variables.find(name) : entry.substr(name.size() + 1);
  }
  return environment;
}

Environment environment_of(const Value& service) {
  Environment environment = listed_environment(service["environment"]);
  Values given;
  for (const auto& [name, value] : environment) {
    if (value) {
      given[name] = *value;
    }
  }
  Values of_files;
  for (const Value& item : service["env_file"].items()) {
    service.reading.attempt([&] { add_env_file(item, given, of_files); });
  }
  environment.insert(of_files.begin(), of_files.end());
  return environment;
}

}  // namespace compose
