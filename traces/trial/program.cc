#include "traces/trial/program.h"

#include "traces/commands/one_system.h"
#include "traces/trial/print_run.h"
#include "traces/trial/setup_of.h"

namespace trial {

int show(const Trial& trial, Play how, const Shown& shown) {
  return commands::conclude(play_and_print(trial, std::move(how), shown, "", ""), shown.verify);
}

int run_program(int count, char** arguments, const Trial& trial) {
  const std::shared_ptr<SetupSystem> system = own_system_of(trial, count > 0 ? arguments[0] : trial.name);
  const std::string about =
      trial.about.empty() ? "Tries " + trial.name + " in the simulation" : trial.about;
  return commands::run_program_of(*system, commands::chosen_of(system), about, count, arguments);
}

}  // namespace trial
