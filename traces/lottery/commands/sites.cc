// `drawproof sites` lists the servers of a scenario: who exists, where, and what may happen to
// each.
#include <CLI/CLI.hpp>
#include <memory>

#include "properties/lottery/universe/folder_mishaps.h"
#include "properties/lottery/universe/scenario.h"
#include "traces/lottery/commands/commands.h"
#include "traces/lottery/exit_code.h"
#include "system/text/text.h"

namespace cli {
namespace {

const char* kept_by(lottery::Disk disk) {
  using enum lottery::Disk;
  return disk == nothing ? "nothing" : disk == only_copy ? "the only copy" : "a replica";
}

int print_sites(const properties::Scenario& scenario) {
  traces::say("{:14} {:12} {:8} {:14} {}\n", "name", "role", "region", "disk holds", "settings");
  for (const lottery::Site& site : lottery::sites_of(scenario.size)) {
    const lottery::RoleTraits& role = lottery::traits_of(site.role);
    traces::say("{:14} {:12} {:8} {:14}", site.name, role.name, site.region, kept_by(role.disk));
    for (const lottery::Misbehaviour& way : role.misbehaviours) {
      traces::say(" {}={}..{}", way.setting, way.low, way.high);
    }
    traces::say("\n");
  }
  traces::say("and user-1 to user-{} in region {}\n", scenario.users,
              fmt::join(scenario.homes(), ", "));
  traces::say("A plan may also give a ledger the settings {}\n",
              fmt::join(properties::kFolderMishaps, ", "));
  if (scenario.is_mixed) {
    traces::say(
        "Each seed adds more; `drawproof run --seed N --print-scenario` prints its scenario\n");
  }
  return kHolds;
}

int print_thresholds() {
  traces::say("{:34} {:>9}  {}\n", "threshold", "usual", "seeds draw");
  for (const auto& [name, threshold] : probe::thresholds()) {
    traces::say("{:34} {:9}  {}..{}\n", name, threshold.usual, threshold.small.low,
                threshold.small.high);
  }
  return kHolds;
}

}  // namespace

void add_sites(CLI::App& program, Action& action) {
  auto scenario = std::make_shared<std::string>("deadline_rush");
  CLI::App* sites = program.add_subcommand(
      "sites",
      "List the servers of a scenario: the names that plans of faults use, and the settings by "
      "which\n"
      "a service can be made to misbehave, with the values that the others must survive");
  sites->add_option("--scenario", *scenario, "A shipped scenario, or a file")
      ->capture_default_str();
  const CLI::Option* thresholds =
      sites->add_flag("--thresholds")
          ->description("List instead the sizes and counts that a scenario can make small");
  sites->callback([scenario, thresholds, &action] {
    action = [scenario] { return print_sites(properties::load_scenario(*scenario)); };
    if (thresholds->count() > 0) {
      action = print_thresholds;
    }
  });
}

}  // namespace cli
