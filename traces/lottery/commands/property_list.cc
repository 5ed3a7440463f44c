#include "traces/lottery/commands/property_list.h"

#include <CLI/CLI.hpp>
#include <algorithm>
#include <memory>
#include <nlohmann/json.hpp>
#include <tuple>

#include "system/text/text.h"
#include "traces/lottery/commands/commands.h"
#include "traces/lottery/exit_code.h"

namespace cli {
namespace {

// Errors: InputError if `wanted` is no id and no name.
properties::PropertyRow property_called(const std::string& wanted) {
  const auto is_wanted = [&wanted](std::string_view word) {
    return std::ranges::equal(word, wanted, {}, ::tolower, ::tolower);
  };
  for (const properties::PropertyRow& row : properties::property_rows()) {
    if (is_wanted(row.id) || is_wanted(row.name)) {
      return row;
    }
  }
  throw faults::InputError(
      "properties: expected an id such as S3 or a name such as no-double-charge, got \"" +
      wanted.substr(0, 40) + "\"");
}

int list_properties(const std::vector<std::string>& wanted, bool as_json) {
  std::vector<properties::PropertyRow> rows;
  std::ranges::transform(wanted, std::back_inserter(rows), property_called);
  auto list = nlohmann::ordered_json::array();
  for (const properties::PropertyRow& row : wanted.empty() ? sorted_properties() : rows) {
    if (as_json) {
      list.push_back({{"id", row.id},
                      {"name", row.name},
                      {"class", class_of(row)},
                      {"statement", row.statement},
                      {"about_outcomes", row.is_about_outcomes()}});
    } else {
      traces::say("{:26} {:8}  {}\n", properties::label_of(row.id), class_of(row), row.statement);
    }
  }
  if (as_json) {
    traces::say("{}\n", nlohmann::ordered_json{{"version", 1}, {"properties", list}}.dump(1));
  }
  return kHolds;
}

}  // namespace

std::vector<properties::PropertyRow> sorted_properties() {
  const auto all = properties::property_rows();
  std::vector<properties::PropertyRow> rows(all.begin(), all.end());
  std::ranges::sort(rows, {}, [](const properties::PropertyRow& row) {
    return std::tuple(row.is_liveness(), row.id.size(), row.id);
  });
  return rows;
}

const char* class_of(const properties::PropertyRow& row) {
  return row.is_liveness() ? "liveness" : "safety";
}

void add_properties(CLI::App& program, Action& action) {
  auto wanted = std::make_shared<std::vector<std::string>>();
  CLI::App* command = program.add_subcommand(
      "properties", "List the properties that judge the lottery: id, name, class and statement");
  command->add_option("PROPERTY", *wanted, "Only these, by id or name; default: all");
  const CLI::Option* json = command->add_flag("--json")->description("Print the list as JSON");
  commands::when_chosen(*command, action,
                        [wanted, json] { return list_properties(*wanted, json->count() > 0); });
}

}  // namespace cli
