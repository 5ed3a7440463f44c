#include "traces/trial/compiled/setup_of.h"

#include "properties/engine/search/seeds/seeds.h"
#include "traces/trial/compiled/branch_steps.h"
#include "traces/trial/compiled/compiled_system.h"
#include "traces/trial/engine/playing.h"
#include "traces/trial/engine/scenario.h"
#include "traces/trial/sweep.h"

namespace trial {

Setup setup_of(const Trial& trial) {
  Setup setup{.name = trial.name,
              .about = trial.about,
              .begin = std::cref(trial.begin),
              .lasts = trial.lasts,
              .calm = trial.calm,
              .faults_from = trial.faults_from,
              .kinds = trial.kinds,
              .plan = trial.plan,
              .sometimes = trial.sometimes,
              .narration = trial.narration,
              .may_fork = trial.may_fork};
  if (trial.steps) {
    setup.steps = [&trial](simnet::Random& random, const fuzz::Branch& branch) {
      return branch_steps(trial, trial.steps(random), branch);
    };
  }
  return setup;
}

std::unique_ptr<SetupSystem> system_of(const Trial& trial, const std::string& called_as) {
  return std::make_unique<CompiledSystem>(trial, setup_of(trial), called_as);
}

Json scenario_of(const Trial& trial, const simnet::World& world) {
  return scenario_of(setup_of(trial), world);
}

traces::ScenarioReader scenario_reader(const Trial& trial) {
  return scenario_reader(setup_of(trial));
}

Played play(const Trial& trial, const Play& how) { return play(setup_of(trial), how); }

traces::Trace recipe_of(const Trial& trial, const Play& how) {
  return recipe_of(setup_of(trial), how);
}

Swept sweep(const Trial& trial, const SweepOptions& options, const search::OnRun& on_run) {
  return search::sweep(*system_of(trial, ""), options, on_run);
}

}  // namespace trial
