// Also defines the functions of system.h, replay.h and prover.h that add one command for one
// system.
#include "traces/commands/one_system.h"

#include <utility>

#include "traces/commands/run/run.h"
#include "traces/text.h"

namespace commands {
namespace {

// The caller keeps the ownership.
Chosen borrowed(const System& system) {
  return {.system = std::shared_ptr<const System>(std::shared_ptr<const System>(), &system)};
}

Choose always(Chosen chosen) {
  return [chosen = std::move(chosen)](const Clues&) { return chosen; };
}

}  // namespace

void add_fuzz(CLI::App& program, const System& system, Action& action) {
  fuzz_command(program, always(borrowed(system)), action)
      .get_option("--scenario")
      ->default_str(fmt::to_string(fmt::join(system.scenarios, ", ")));
}

void add_report(CLI::App& program, const System& system, Action& action) {
  report_command(program, always(borrowed(system)), action);
}

void add_campaign(CLI::App& program, const System& system, Action& action) {
  campaign_command(program, always(borrowed(system)), action);
}

void add_diff(CLI::App& program, const System& system, Action& action) {
  diff_command(program, always(borrowed(system)), action);
}

void add_shrink(CLI::App& program, const System& system, Action& action) {
  shrink_command(program, always(borrowed(system)), action)
      .get_option("--budget")
      ->default_str(system.shrink_budget);
}

void add_explain(CLI::App& program, System& system, Action& action) {
  CLI::App& explain = explain_command(program, always(borrowed(system)), action);
  if (system.conventions().opens_with_sizes) {
    explain.get_option("--budget")->default_str(system.shrink_budget);
  }
  explain.add_option("--called-as", system.program)->group("");
}

void add_debug(CLI::App& program, const System& system, Action& action) {
  debug_command(program, always(borrowed(system)), action);
}

void add_view(CLI::App& program, const System& system, Action& action) {
  view_command(program, always(borrowed(system)), action);
}

void add_export(CLI::App& program, const System& system, Action& action) {
  export_command(program, always(borrowed(system)), action);
}

CLI::App& add_replay(CLI::App& program, const System& system, Shown& shown, Action& action,
                     std::function<Replayed(const traces::Trace&, const std::string& file)> run) {
  Chosen chosen = borrowed(system);
  chosen.replay = [run = std::move(run)](const traces::Trace& trace, const std::string& file,
                                         const Shown&) { return run(trace, file); };
  return replay_command(program, always(std::move(chosen)), shown, action);
}

void add_prove(CLI::App& program, const System& system, std::shared_ptr<Prover> prover,
               Action& action) {
  Chosen chosen = borrowed(system);
  chosen.prover = std::move(prover);
  CLI::App& prove = prove_command(program, always(chosen), chosen.prover->about(), action);
  chosen.prover->add_options(prove);
  if (system.is_trial && !system.can_aim) {  // it has only the search of faults
    prove.remove_option(prove.get_option("--only"));
    prove.remove_option(prove.get_option("--memory"));
  }
}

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
  add_live(replay_command(program, always(chosen), options.shown, action), options.shown);
  add_explain(program, system, action);
  for (const auto add : {add_shrink, add_debug, add_view, add_export, add_diff, add_fuzz,
                         add_report, add_campaign}) {
    add(program, system, action);
  }
  add_prove(program, system, chosen.prover, action);
  return run_chosen(program, system, action, argc, argv);
}

}  // namespace commands
