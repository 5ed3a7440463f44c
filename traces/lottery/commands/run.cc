// `drawproof run`: the options that only the lottery has, and its sweep.
#include <CLI/CLI.hpp>
#include <memory>
#include <string>

#include "properties/lottery/universe/probes.h"
#include "properties/lottery/universe/scenario.h"
#include "properties/lottery/universe/shipped_scenarios.h"
#include "traces/causes/budget.h"
#include "traces/commands/run/run.h"
#include "traces/commands/run/run_sweep.h"
#include "traces/lottery/commands/commands.h"
#include "traces/lottery/lottery_system.h"
#include "traces/lottery/commands/one_run.h"
#include "traces/terminal/paper.h"
#include "system/text/text.h"

namespace cli {
namespace {

struct LotteryOptions {
  std::string scenario = "deadline_rush";
  std::string quota_file;
  std::string save_draws;  // a file for the public records of the draws; empty: none
  bool lists_scenarios = false;
};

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
  run.add_flag("--verbose", options.is_verbose,
               "Print every property of --seed, or what a sweep has never checked or reached");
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

RunOptions read_runs(const std::string& called_as, const LotteryOptions& own,
                     const commands::RunOptions& options) {
  RunOptions runs;
  runs.program = called_as;
  runs.scenario_name = own.scenario;
  runs.plan_file = options.plan_file;
  runs.workload_file = options.workload_file;
  runs.no_faults = options.has_no_faults;
  runs.json = options.shown.json;
  runs.repeat_check = options.repeats_all;
  runs.verbose = options.is_verbose;
  if (options.seeds.empty()) {
    runs.seed = commands::natural(options.seed, "--seed");
  } else {
    runs.range = parse_range(options.seeds, "--seeds");
  }
  runs.read_files();
  return runs;
}

std::vector<std::string> missed_probes(const properties::ProbeQuota& quota, const search::Swept& swept) {
  properties::ProbeCounts hits = properties::no_probes();
  properties::add(hits, swept.hits);
  std::vector<std::string> sentences;
  for (const properties::MissedProbe& probe : properties::missed(quota, hits, swept.seeds)) {
    sentences.push_back(fmt::format("{}: reached {} times of at least {}", probe.name, probe.reached,
                                    probe.at_least));
  }
  return sentences;
}

int sweep(const RunOptions& runs, const LotteryOptions& own, commands::RunOptions options) {
  const std::shared_ptr<const runs::System> system = lottery_system(runs.program, {runs});
  commands::SweptSystem tested{.system = *system, .seeds = *system, .plan = runs.plan};
  if (!own.quota_file.empty()) {
    tested.missed = std::bind_front(
        missed_probes, properties::probe_quota(faults::read_json_file(own.quota_file),
                                               own.quota_file, runs.scenario.name));
  }
  if (options.budget == "0") {
    options.findings.clear();
  }
  return commands::run_sweep(tested, options);
}

int run_lottery(const std::string& called_as, const LotteryOptions& own,
                const commands::RunOptions& options) {
  commands::check_run_options(options);
  commands::set_hang_limit(options);
  const RunOptions runs = read_runs(called_as, own, options);
  if (options.prints_recipe()) {
    traces::Trace recipe;
    recipe.scenario = to_json(runs.scenario);
    recipe.plan = runs.plan_for(runs.seed);
    recipe.workload = to_json(runs.workload_for(runs.seed));
    return commands::print_recipe(recipe, options);
  }
  return runs.range ? sweep(runs, own, options) : run_one_seed(runs, options, own.save_draws);
}

}  // namespace

void add_run(CLI::App& program, const std::string& called_as, Action& action) {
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
  commands::when_chosen(run, action, [called_as, own, options] {
    if (own->lists_scenarios) {
      list_scenarios(options->shown.json);
      return int{kHolds};
    }
    if (!options->seeds.empty()) {
      options->seed.clear();
    }
    return run_lottery(called_as, *own, *options);
  });
}

}  // namespace cli
