#include "traces/lottery/bundle.h"

#include "properties/universe/shipped_scenarios.h"
#include "traces/lottery/commands.h"
#include "traces/lottery/reference_pages.h"
#include "traces/lottery/universe_subject.h"

namespace cli {
namespace {

void add_simulation_commands(CLI::App& program, Action& action) {
  for (const auto add : {add_properties, add_sites, add_bugs}) {
    add(program, action);
  }
  // Hidden from --help: a campaign starts this command for repeated runs.
  program.add_subcommand(kWorkerCommand, "")->group("")->callback([&action] {
    action = []() -> int { serve_universe(); };
  });
}

void add_operator_commands(CLI::App& program, Action& action) {
  for (const auto add : {add_serve, add_load, add_audit, add_verify_draw, add_cluster, add_care,
                         add_payments, add_staff}) {
    add(program, action);
  }
}

}  // namespace

std::shared_ptr<const commands::Bundled> bundled_lottery(const std::string& called_as) {
  const std::shared_ptr<runs::System> system = lottery_system(called_as);
  const auto lottery = std::make_shared<commands::Bundled>();
  lottery->prover = lottery_prover(*system);
  lottery->choose = [system, prover = lottery->prover](const std::string& program) {
    system->program = program;
    return commands::Chosen{.system = system,
                            .replay = std::bind_front(replay_and_print, std::cref(*system)),
                            .prover = prover};
  };
  lottery->add_run = [system](CLI::App& program, Action& action) {
    add_run(program, system, action);
  };
  lottery->add_simulation_commands = add_simulation_commands;
  lottery->add_operator_commands = add_operator_commands;
  lottery->default_scenarios = system->scenarios;
  for (const auto& [name, text] : properties::shipped_scenarios()) {
    lottery->scenarios.emplace_back(name);
  }
  lottery->reference_pages = {{"properties", properties_page}, {"scenarios", scenarios_page}};
  return lottery;
}

}  // namespace cli
