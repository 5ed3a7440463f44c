#include "traces/lottery/commands/reference_pages.h"

#include "properties/lottery/monitors/monitor.h"
#include "properties/lottery/oracle.h"
#include "properties/lottery/universe/scenario.h"
#include "properties/lottery/universe/shipped_scenarios.h"
#include "system/probe/threshold.h"
#include "system/text/text.h"
#include "traces/lottery/commands/property_list.h"
#include "traces/terminal/markdown.h"

namespace cli {

std::string properties_page() {
  std::string body =
      "A *safety* property says what must never happen (exit code 1). A *liveness* property says "
      "what must have happened once\nthe faults have ended (exit code 3). A *monitor* judges "
      "single steps within a process, and only in a simulation.\nAn *outcome* judges what has "
      "become of money or tickets, not each step on the way; the scenario `outcomes` has only "
      "these.\nThe source of each property in "
      "`properties/` says what it compares and what it cannot detect.\n\n"
      "| id | name | class | statement |\n|---|---|---|---|\n";
  const properties::Oracle oracle;
  for (const properties::PropertyRow& row : sorted_properties()) {
    const bool is_monitor =
        dynamic_cast<const properties::Monitor*>(&oracle.property(row.id)) != nullptr;
    body += fmt::format("| {} | `{}` | {}{} | {} |\n", row.id, row.name, class_of(row),
                        is_monitor                ? ", monitor"
                        : row.is_about_outcomes() ? ", outcome"
                                                  : "",
                        row.statement);
  }
  return terminal::reference_page("properties", "Properties", body, "docs/lottery");
}

std::string scenarios_page() {
  std::string body =
      "These are compiled into the program, from `properties/scenarios`. `--scenario` takes one of "
      "their names, or a\n[file](scenario-files.md). `drawproof sites --scenario NAME` lists the "
      "hosts of one.\n\n| scenario | users | faults until | about |\n|---|---|---|---|\n";
  for (const auto& [name, text] : properties::shipped_scenarios()) {
    const properties::Scenario scenario = properties::load_scenario(std::string(name));
    body += fmt::format("| `{}` | {} | {} s | {} |\n", name, scenario.users, scenario.duration_s,
                        terminal::markdown_text(scenario.about));
  }
  body +=
      "\n## Thresholds\n\nSizes and counts that are constants in a real lottery, and that a "
      "scenario can make small.\n\n| threshold | real value | `mixed` draws |\n|---|---|---|\n";
  for (const auto& [name, threshold] : probe::thresholds()) {
    body += fmt::format("| `{}` | {} | {} to {} |\n", name, threshold.usual, threshold.small.low,
                        threshold.small.high);
  }
  return terminal::reference_page("scenarios", "Scenarios", body, "docs/lottery");
}

}  // namespace cli
