#include "traces/commands/program/one_system.h"

#include <CLI/CLI.hpp>
#include <utility>

#include "system/text/text.h"
#include "traces/commands/run/run.h"
#include "traces/terminal/system_words.h"

namespace commands {

int run_program_of(runs::System& system, const Chosen& chosen, const std::string& about, int argc,
                   char** argv) {
  CLI::App program(about);
  program.require_subcommand(1);
  Action action;
  RunOptions options;
  CLI::App& run = *program.add_subcommand("run", "Try seeds. Each gives one universe");
  add_run_options(run, options);
  add_recipe_options(run, options);
  when_chosen(run, action, [&] { return run_seeds(chosen, options); });
  const Choose choose = [&chosen](const Clues& /*clues*/) { return chosen; };
  add_live(replay_command(program, choose, options.shown, action), options.shown);
  CLI::App& explain = explain_command(program, choose, action);
  explain.get_option("--budget")->default_val(default_shrink_budget(system.about));
  explain.add_option("--called-as", system.about.program)->group("");
  shrink_command(program, choose, action)
      .get_option("--budget")
      ->default_str(default_shrink_budget(system.about));
  for (const auto add : {debug_command, view_command, export_command, diff_command}) {
    add(program, choose, action);
  }
  fuzz_command(program, choose, action)
      .get_option("--scenario")
      ->default_str(fmt::to_string(fmt::join(system.about.scenario_names(), ", ")));
  report_command(program, choose, action);
  campaign_command(program, choose, action);
  CLI::App& prove = prove_command(
      program, choose,
      "Take the steps of one seed, and run them once for each single fault: each message is\n"
      "lost, doubled or delayed, or begins a partition, each machine crashes after each\n"
      "task, and the power fails in each disk call, as far as the trial has these kinds.",
      action);
  if (!system.about.aiming) {  // it has only the search of faults
    prove.remove_option(prove.get_option("--only"));
    prove.remove_option(prove.get_option("--memory"));
  }
  return parse_and_run(program, system.about.name, action, argc, argv);
}

}  // namespace commands
