// `drawproof test`: the command `run` for a Compose file, with defaults of its own.
#include "traces/cli/command.h"
#include "traces/commands/run/run.h"

#include <CLI/CLI.hpp>

namespace cli {

constexpr std::uint64_t kUsualAimedRuns = 200;

void add_test(CLI::App& program, Choice& choice, Action& action) {
  const auto options = std::make_shared<commands::RunOptions>();
  options->budget = "faults";
  options->sweep.hang_after_s = 600;
  CLI::App& test = *program.add_subcommand(
      "test",
      "Run the services of a Compose file in the simulation, under faults "
      "(docs/reference/compose.md).\n"
      "Without --seed or --seeds: the stored traces, faults aimed at each call\n"
      "site, then the seeds 1 to 100, until a run fails");
  choice.require_file(test);
  commands::add_run_options(test, *options);
  commands::add_recipe_options(test, *options);
  commands::add_call_filters(test, options->shown);
  test.add_option(
          "--regressions", options->regressions,
          "The folder of stored traces, which are replayed before any search; '' for none.\n"
          "Default: drawproof-regressions beside FILE, if it exists")
      ->type_name("FOLDER")
      ->excludes("--seed", "--plan", "--no-faults", "--digests");
  test.get_option("--stop-on")->allow_extra_args(false);  // FILE may follow it
  test.get_option("--workload")
      ->description(
          "A JSON file as --print-workload prints it. It has no steps, because the\n"
          "services with the role `client` are the workload");
  for (const char* const name : {"--explain", "--findings"}) {
    CLI::Option* const option = test.get_option(name);
    option->description(option->get_description() + ".\nA run of --seed is shown, not explained");
  }
  const CLI::Option* const aim =
      test.add_option(
              "--aim", options->aimed_runs,
              "At most so many runs with faults aimed at calls. They come before the\n"
              "seeds, and the first that fails ends the command. Default: 200, but 0 with --seeds\n"
              "or --repeat-check")
          ->check(CLI::Range(0, 1'000'000))
          ->excludes("--seed", "--plan", "--no-faults", "--stop-on", "--digests");
  const auto choose = [&choice, options, aim] {
    if (options->seed.empty() && options->seeds.empty() && !options->prints_recipe()) {
      options->seeds = "1..100";
      options->stops_at_first = options->stop_on.empty() || options->stops_at_first;
      options->is_free_search = options->stop_on.empty() && options->plan_file.empty() &&
                                !options->prints_digests && !options->repeats_all;
    }
    if (aim->count() == 0 && options->is_free_search && !options->has_no_faults) {
      options->aimed_runs = kUsualAimedRuns;
    }
    commands::check_run_options(*options);  // before the choice, which takes a whole run
    commands::set_hang_limit(*options);
    return choice.choose({.need = commands::Need::new_runs,
                          .has_faults = !options->has_no_faults,
                          .is_search = !options->seeds.empty()});
  };
  commands::when_chosen(test, action, choose, [options](const commands::Chosen& chosen) {
    return commands::run_seeds(chosen, *options);
  });
}

}  // namespace cli
