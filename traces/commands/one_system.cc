#include "traces/commands/one_system.h"

#include <utility>

#include "traces/commands/run/run.h"
#include "traces/text.h"

namespace commands {

int run_program_of(System& system, const Chosen& chosen, const std::string& about, int argc,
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
  explain.get_option("--budget")->default_str(system.shrink_budget);
  explain.add_option("--called-as", system.program)->group("");
  shrink_command(program, choose, action).get_option("--budget")->default_str(system.shrink_budget);
  for (const auto add : {debug_command, view_command, export_command, diff_command}) {
    add(program, choose, action);
  }
  fuzz_command(program, choose, action)
      .get_option("--scenario")
      ->default_str(fmt::to_string(fmt::join(system.scenarios, ", ")));
  report_command(program, choose, action);
  campaign_command(program, choose, action);
  CLI::App& prove = prove_command(program, choose, chosen.prover->about(), action);
  chosen.prover->add_options(prove);
  if (!system.can_aim) {  // it has only the search of faults
    prove.remove_option(prove.get_option("--only"));
    prove.remove_option(prove.get_option("--memory"));
  }
  return parse_and_run(program, system.name, action, argc, argv);
}

}  // namespace commands
