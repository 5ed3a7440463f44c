#include "traces/commands/run/options.h"

#include "system/input/duration.h"
#include "system/text/text.h"
#include "traces/causes/budget.h"
#include "traces/commands/systems.h"

#include <CLI/CLI.hpp>

namespace commands {
namespace {

void add_seed_options(CLI::App& command, RunOptions& options) {
  command
      .add_option("--seed", options.seed,
                  "Run this one seed, which determines the whole run. It runs in this process,\n"
                  "so that a debugger can follow it")
      ->capture_default_str();
  command.add_option("--seeds", options.seeds,
                     "Run a sweep over all seeds from A to B, written A..B");
  command.add_flag("--no-faults", options.has_no_faults, "Inject no faults");
}

// A number without a unit is seconds.
void add_hang_after(CLI::App& command, search::SweepOptions& sweep) {
  const auto set = [&sweep](const std::string& text) {
    const bool has_unit = text.empty() || text.find_first_not_of("0123456789") != text.npos;
    try {
      sweep.hang_after_us = input::parse_duration(has_unit ? text : text + "s", "--hang-after");
    } catch (const faults::InputError& error) {
      throw CLI::ValidationError(error.what());
    }
    sweep.hang_after_s = (sweep.hang_after_us + 999'999) / 1'000'000;
  };
  const std::int64_t usual_s = sweep.hang_after_s;
  command
      .add_option_function<std::string>(
          "--hang-after", set,
          "A run that takes more processor time than this fails; such as 90s or 10m. It limits\n"
          "every run of the command, except the one that --seed shows")
      ->default_str(usual_s % 3600 == 0 ? fmt::format("{}h", usual_s / 3600)
                    : usual_s % 60 == 0 ? fmt::format("{}m", usual_s / 60)
                                        : fmt::format("{}s", usual_s));
}

void add_sweep_options(CLI::App& command, RunOptions& options) {
  command
      .add_option("--repeat", options.sweep.repeat_percent,
                  "Sweep: how many percent of the seeds to run twice. Both runs must be equal")
      ->check(CLI::Range(0, 100))
      ->capture_default_str();
  command.add_flag("--stop-at-first", options.stops_at_first,
                   "Sweep: stop at the first seed that fails");
  command
      .add_option("--jobs", options.sweep.jobs,
                  "Sweep: how many runs to make at the same time; default: one per processor")
      ->check(CLI::Range(1, 1024));
  add_hang_after(command, options.sweep);
}

}  // namespace

void add_common_run_options(CLI::App& command, RunOptions& options) {
  add_seed_options(command, options);
  command.add_flag("--repeat-check", options.repeats_all,
                   "Run each seed twice, the second time from second 0 without any snapshot. The\n"
                   "exit code is 4 if the two runs differ");
  add_sweep_options(command, options);
  command
      .add_option("--save-trace", options.save_as,
                  "Write the trace of --seed to this file, for `replay`")
      ->excludes("--seeds");
  command.add_flag("--force", options.replaces, "Replace files that exist already");
  command
      .add_option(
          "--explain", options.budget,
          std::string("How much to shrink a failure before it is explained; 0: not at all.") +
              kBudgetForms)
      ->capture_default_str();
  command
      .add_option("--findings", options.findings,
                  "The folder for the traces of the failures that are explained")
      ->capture_default_str();
  command.add_flag("--json", options.shown.json, "Print JSON on standard output");
}

void add_run_options(CLI::App& command, RunOptions& options) {
  add_common_run_options(command, options);
  command.get_option("--save-trace")->needs("--seed");
  command.add_flag("--digests", options.prints_digests, "Sweep: print the digest of each seed")
      ->excludes("--json");
  add_shown(command, options.shown);
  add_live(command, options.shown);
}

void add_recipe_options(CLI::App& command, RunOptions& options) {
  command.add_option("--plan", options.plan_file,
                     "A JSON file with the faults to inject, instead of those that the seed draws");
  command.add_option("--workload", options.workload_file,
                     "A JSON file with what the users do, instead of what the seed draws");
  CLI::Option* const plan =
      command
          .add_flag("--print-plan", options.prints_plan,
                    "Do not run. Print the faults that would be injected, as JSON for --plan")
          ->excludes("--seeds");
  command
      .add_flag("--print-workload", options.prints_workload,
                "Do not run. Print what the users would do, as JSON for --workload")
      ->excludes("--seeds")
      ->excludes(plan);
  command
      .add_flag("--print-scenario", options.prints_scenario,
                "Do not run. Print the scenario with all its fields, as JSON")
      ->excludes("--seeds")
      ->excludes(plan);
  command.add_option("--stop-on", options.stop_on,
                     "Sweep: stop at the first seed that violates one of these properties");
  command.add_option("--save-traces", options.traces_folder,
                     "Sweep: write a trace of each failing seed to this folder");
}

}  // namespace commands
