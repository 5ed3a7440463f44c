// The released functions that take a Trial. Each adapts to the engine or to a search.
#include "traces/commands/prove/system_prover.h"
#include "traces/commands/run/run.h"
#include "traces/runs/subject.h"
#include "traces/search/seeds/seeds.h"
#include "traces/trial/engine/divergence.h"
#include "traces/trial/engine/printing.h"
#include "traces/trial/parting.h"
#include "traces/trial/print_run.h"
#include "traces/trial/prover.h"
#include "traces/trial/run_command.h"
#include "traces/trial/setup_of.h"
#include "traces/trial/sweep.h"
#include "traces/trial/trial_system.h"

namespace trial {

Played play(const Trial& trial, const Play& how) { return play(setup_of(trial), how); }

traces::Trace recipe_of(const Trial& trial, const Play& how) {
  return recipe_of(setup_of(trial), how);
}

std::string parting(const Trial& trial, std::uint64_t seed) {
  return parting(setup_of(trial), seed);
}

std::string parting(const Trial& trial, const traces::Trace& a, const traces::Trace& b) {
  return parting(setup_of(trial), a, b);
}

commands::Replayed play_and_print(const Trial& trial, Play how, const commands::Shown& shown,
                                  const std::string& program, const std::string& file) {
  const std::unique_ptr<SetupSystem> system = own_system_of(trial, program);
  return play_and_print(
      system->setup(), std::move(how),
      {.shown = shown, .evidence = evidence_of(*system), .program = program, .file = file});
}

std::unique_ptr<commands::System> system_of(const Trial& trial, const std::string& called_as) {
  return own_system_of(trial, called_as);
}

std::shared_ptr<commands::Prover> prover_of(const Trial& trial, const commands::System& system) {
  std::unique_ptr<SetupSystem> own = own_system_of(trial, system.program);
  own->name = system.name;
  own->checks = system.checks;
  return commands::prover_of(std::move(own));
}

fuzz::Result result_of(const Played& played, bool compared) {
  return runs::result_of(described(played), compared);
}

fuzz::Subject subject_for(const Trial& trial, bool repeats_all_from_second_0) {
  return runs::subject_of(own_system_of(trial, ""), repeats_all_from_second_0);
}

fuzz::Subject subject_of(const Trial& trial) { return subject_for(trial, false); }

Swept sweep(const Trial& trial, const SweepOptions& options) { return sweep(trial, options, {}); }

Swept sweep(const Trial& trial, const SweepOptions& options, const commands::OnRun& on_run) {
  return search::sweep(*own_system_of(trial, ""), options, on_run);
}

// NOLINTNEXTLINE(performance-unnecessary-value-param): the signature is released
int run_seeds(Trial trial, const std::string& called_as, RunOptions options) {
  return commands::run_seeds(commands::chosen_of(own_system_of(trial, called_as)), options);
}

}  // namespace trial
