#include "traces/lottery/reference_pages.h"

#include <vector>

#include "faults/descriptions.h"
#include "properties/monitors/monitor.h"
#include "properties/oracle.h"
#include "properties/universe/scenario.h"
#include "properties/universe/shipped_scenarios.h"
#include "system/probe/threshold.h"
#include "traces/lottery/property_list.h"
#include "traces/text.h"

namespace cli {
namespace {

std::string fields_of_kind(const faults::Shape& shape) {
  std::vector<std::string> fields;
  for (const auto& [has, name] : {std::pair(shape.lasts, "`for_ms`"),
                                  {shape.hosts, "`hosts`"},
                                  {shape.peers, "`peers`"},
                                  {shape.bridges, "`bridges`"},
                                  {shape.regions, "`regions`"},
                                  {shape.named, "`name`"},
                                  {shape.checksum, "`checksum` (true)"},
                                  {shape.calls, "`calls`, `then`"}}) {
    if (has) {
      fields.emplace_back(name);
    }
  }
  for (const faults::Number& number : shape.numbers) {
    fields.push_back(fmt::format("`{}` {} to {}{}", number.name, number.low, number.high,
                                 number.otherwise ? fmt::format(" ({})", *number.otherwise) : ""));
  }
  if (!shape.variants.name.empty()) {
    fields.push_back(fmt::format("`{}`: `{}` (the first)", shape.variants.name,
                                 fmt::join(shape.variants.words, "` or `")));
  }
  return fmt::format("{}", fmt::join(fields, ", "));
}

}  // namespace

std::string reference_page(std::string_view name, std::string_view title, std::string_view body) {
  return fmt::format(
      "<!-- Generated: drawproof manual {0} >docs/reference/{0}.md -->\n# {1}\n\n{2}", name, title,
      body);
}

std::string markdown_text(std::string_view text) {
  return traces::escaped(std::string(text),
                         {{'\n', " "}, {'|', "\\|"}, {'<', "\\<"}, {'*', "\\*"}});
}

std::string properties_page() {
  std::string body =
      "A *safety* property says what must never happen (exit code 1). A *liveness* property says "
      "what must have happened once\nthe faults have ended (exit code 3). A *monitor* judges "
      "single steps within a process, and only in a simulation.\nThe source of each property in "
      "`properties/` says what it compares and what it cannot detect.\n\n"
      "| id | name | class | statement |\n|---|---|---|---|\n";
  const properties::Oracle oracle;
  for (const properties::PropertyRow& row : sorted_properties()) {
    const bool is_monitor =
        dynamic_cast<const properties::Monitor*>(&oracle.property(row.id)) != nullptr;
    body += fmt::format("| {} | `{}` | {}{} | {} |\n", row.id, row.name, class_of(row),
                        is_monitor ? ", monitor" : "", row.statement);
  }
  return reference_page("properties", "Properties", body);
}

std::string faults_page() {
  std::string body =
      "[Fault plans](fault-plans.md) describes the file, and what a system must survive. Each "
      "fault has `kind` and `at_ms`.\nDefaults are in parentheses. *Links* are those between "
      "`hosts` and `peers`, in both directions.\n";
  using faults::Family;
  for (const Family family :
       {Family::machine, Family::network, Family::clock, Family::disk, Family::service}) {
    body += fmt::format(
        "\n## Family: {}\n\n| kind | effect | real cause | fields | drawn by the swarm |\n"
        "|---|---|---|---|---|\n",
        faults::to_string(family));
    for (const faults::Description& each : faults::descriptions()) {
      const faults::Shape& shape = faults::shape_of(each.kind);
      if (shape.family == family) {
        body += fmt::format("| `{}` | {} | {} | {} | {} |\n", shape.name, each.effect, each.cause,
                            fields_of_kind(shape), each.drawn);
      }
    }
  }
  return reference_page("faults", "Faults",
                        fmt::format("{}\n## Sources\n\n{}\n", body, faults::description_sources()));
}

std::string scenarios_page() {
  std::string body =
      "These are compiled into the program, from `properties/scenarios`. `--scenario` takes one of "
      "their names, or a\n[file](scenario-files.md). `drawproof sites --scenario NAME` lists the "
      "hosts of one.\n\n| scenario | users | faults until | about |\n|---|---|---|---|\n";
  for (const auto& [name, text] : properties::shipped_scenarios()) {
    const properties::Scenario scenario = properties::load_scenario(std::string(name));
    body += fmt::format("| `{}` | {} | {} s | {} |\n", name, scenario.users, scenario.duration_s,
                        markdown_text(scenario.about));
  }
  body +=
      "\n## Thresholds\n\nSizes and counts that are constants in a real lottery, and that a "
      "scenario can make small.\n\n| threshold | real value | `mixed` draws |\n|---|---|---|\n";
  for (const auto& [name, threshold] : probe::thresholds()) {
    body += fmt::format("| `{}` | {} | {} to {} |\n", name, threshold.usual, threshold.small.low,
                        threshold.small.high);
  }
  return reference_page("scenarios", "Scenarios", body);
}

}  // namespace cli
