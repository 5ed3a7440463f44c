#include "traces/trial/program.h"

#include "traces/trial/print_run.h"
#include "traces/trial/prover.h"
#include "traces/trial/run_command.h"
#include "traces/trial/trial_system.h"

namespace trial {

int show(const Trial& trial, Play how, const Shown& shown) {
  return commands::conclude(play_and_print(trial, std::move(how), shown, "", ""), shown.verify);
}

int run_program(int count, char** arguments, const Trial& trial) {
  RunOptions options;
  const auto system = system_of(trial, count > 0 ? arguments[0] : trial.name);
  CLI::App program(trial.about.empty() ? "Tries " + trial.name + " in the simulation"
                                       : trial.about);
  program.require_subcommand(1);
  std::function<int()> action;
  CLI::App* run_command = program.add_subcommand("run", "Try seeds. Each gives one universe");
  commands::when_chosen(*run_command, action,
                        [&] { return run_seeds(trial, system->program, options); });
  add_run_options(*run_command, options);
  const auto replay = [&](const traces::Trace& trace, const std::string& file) {
    try {
      return play_and_print(trial, {.recipe = &trace}, options.shown, system->program, file);
    } catch (const faults::InputError& error) {
      throw faults::InputError(file + ": " + error.what());
    }
  };
  commands::add_replay(program, *system, options.shown, action, replay)
      .add_flag("--live", options.shown.live,
                "Also write what machines print to standard error, while the run goes on");
  commands::add_explain(program, *system, action);
  for (const auto add :
       {commands::add_shrink, commands::add_debug, commands::add_view, commands::add_export,
        commands::add_diff, commands::add_fuzz, commands::add_report, commands::add_campaign}) {
    add(program, *system, action);
  }
  commands::add_prove(program, *system, prover_of(trial, *system), action);
  return commands::run_chosen(program, *system, action, count, arguments);
}

}  // namespace trial
