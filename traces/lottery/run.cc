// `drawproof run`: the options that only the lottery has.
#include <memory>
#include <string>

#include "properties/universe/scenario.h"
#include "properties/universe/shipped_scenarios.h"
#include "traces/commands/budget.h"
#include "traces/commands/run/run.h"
#include "traces/lottery/commands.h"
#include "traces/lottery/lottery_runner.h"
#include "traces/terminal/paper.h"
#include "traces/text.h"

namespace cli {
namespace {

// In lines that fit beside the names of the options.
std::string scenario_help() {
  std::string text = "A shipped scenario or a JSON file. Shipped are";
  for (const auto& [name, json] : properties::shipped_scenarios()) {
    text += " " + name;
  }
  return terminal::wrapped(text, 76, 0, 0);
}

void list_scenarios(bool as_json) {
  faults::Json list = faults::Json::array();
  for (const auto& [name, json] : properties::shipped_scenarios()) {
    const std::string about = properties::load_scenario(name).about;
    if (as_json) {
      list.push_back({{"name", name}, {"about", about}});
    } else {
      traces::say("{:20} {}\n", name, about);
    }
  }
  if (as_json) {
    traces::say("{}", traces::indented(faults::Json{{"version", 1}, {"scenarios", list}}));
  }
}

void add_lottery_options(CLI::App& run, LotteryOptions& own, commands::RunOptions& options) {
  run.add_option("--scenario", own.scenario, scenario_help())->capture_default_str();
  run.add_flag("--list", own.lists_scenarios,
               "Do not run. Print the shipped scenarios, and what happens in them");
  commands::add_common_run_options(run, options);
  commands::add_recipe_options(run, options);
  run.get_option("--print-scenario")
      ->description("Do not run. Print the scenario with all its fields, as JSON for --scenario");
  run.add_option("--digests", options.digests_file,
                 "Sweep: write the seed and the digest of each run as a line to this file");
  run.add_option("--quota", own.quota_file,
                 "Sweep: exit with code 7 if a coverage probe fired less often than\n"
                 "this JSON file demands. For the shipped scenarios: properties/probes.json")
      ->excludes("--plan")
      ->excludes("--no-faults");
  run.add_option("--save-draws", own.save_draws,
                 "Write the public records of the draws to this file, for `verify-draw`")
      ->excludes("--seeds");
  run.add_flag("--verbose", own.verbose,
               "Print every property that holds, and every coverage probe that never fired");
  run.get_option("--explain")->description(
      std::string("How much to shrink a run that fails, before the report says why;\n"
                  "0: do not explain failures.") +
      commands::kBudgetForms);
  run.get_option("--seed")->excludes("--seeds");
  for (const char* const of_sweep : {"--digests", "--quota", "--stop-at-first", "--stop-on",
                                     "--jobs", "--hang-after", "--save-traces", "--repeat"}) {
    run.get_option(of_sweep)->needs("--seeds");
  }
}

}  // namespace

void add_run(CLI::App& program, const std::shared_ptr<const commands::System>& system,
             Action& action) {
  const auto own = std::make_shared<LotteryOptions>();
  const auto options = std::make_shared<commands::RunOptions>();
  options->seed = "1";
  options->budget = "faults";
  options->sweep.repeat_percent = 0;
  options->sweep.hang_after_s = 3600;
  CLI::App& run = *program.add_subcommand(
      "run",
      "Run the lottery in a simulated universe and check every property. One seed gives one\n"
      "universe. A sweep (--seeds) runs many seeds and prints one summary");
  add_lottery_options(run, *own, *options);
  commands::when_chosen(run, action, [system, own, options] {
    if (own->lists_scenarios) {
      list_scenarios(options->shown.json);
      return int{kHolds};
    }
    if (!options->seeds.empty()) {
      options->seed.clear();
    }
    const auto runner = std::bind_front(lottery_runner, std::cref(*system), std::cref(*own));
    return commands::run_seeds({.system = system, .runner = runner}, *options);
  });
}

}  // namespace cli
