#include "traces/trial/program.h"

#include "traces/commands/program/one_system.h"
#include "traces/trial/engine/printing.h"
#include "traces/trial/compiled/setup_of.h"

namespace trial {

int show(const Trial& trial, Play how, const Shown& shown) {
  const std::unique_ptr<SetupSystem> system = system_of(trial, "");
  const commands::Replayed run = play_and_print(
      system->setup(), std::move(how),
      {.shown = shown, .evidence = system->about.baseline.evidence, .program = "", .file = ""});
  return commands::conclude(run, shown.verify);
}

int run_program(int count, char** arguments, const Trial& trial) {
  const std::shared_ptr<SetupSystem> system = system_of(trial, count > 0 ? arguments[0] : trial.name);
  const std::string about =
      trial.about.empty() ? "Tries " + trial.name + " in the simulation" : trial.about;
  return commands::run_program_of(*system, {.system = system, .show = show_run}, about, count, arguments);
}

}  // namespace trial
