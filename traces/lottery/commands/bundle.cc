#include "traces/lottery/commands/bundle.h"

#include "properties/lottery/universe/shipped_scenarios.h"
#include "traces/lottery/commands/commands.h"
#include "traces/lottery/commands/prove_options.h"
#include "traces/lottery/commands/reference_pages.h"
#include "traces/lottery/lottery_system.h"
#include "traces/lottery/prove/orders.h"
#include "traces/lottery/prove/paths.h"

#include <CLI/CLI.hpp>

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
  const auto lottery = std::make_shared<commands::Bundled>();
  const auto bounds = std::make_shared<ProveOptions>();
  lottery->choose = [bounds](const std::string& program) {
    return commands::Chosen{.system = lottery_system(program),
                            .show = show_replay,
                            .plan_proofs = std::bind_front(&ProveOptions::plan, bounds),
                            .plan_quick_proofs = quick_proofs,
                            .follow_path = follow_path};
  };
  lottery->add_run = [called_as](CLI::App& program, Action& action) {
    add_run(program, called_as, action);
  };
  lottery->about_proofs = kAboutProofs;
  lottery->add_prove_options = std::bind_front(&ProveOptions::add_to, bounds);
  lottery->replay_path = [](const std::string& file, const std::vector<std::string>& given) {
    return is_path_file(file) ? std::optional(replay_path(file, given)) : std::nullopt;
  };
  lottery->add_simulation_commands = add_simulation_commands;
  lottery->add_operator_commands = add_operator_commands;
  lottery->default_scenarios = {kCampaignScenario};
  for (const auto& [name, text] : properties::shipped_scenarios()) {
    lottery->scenarios.emplace_back(name);
  }
  lottery->reference_pages = {{"properties", properties_page}, {"scenarios", scenarios_page}};
  return lottery;
}

}  // namespace cli
