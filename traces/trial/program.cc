#include "traces/trial/program.h"

#include <CLI/CLI.hpp>
#include <algorithm>

#include "traces/commands/explain.h"
#include "traces/commands/words.h"
#include "traces/terminal/exit_code.h"
#include "traces/terminal/interrupt.h"
#include "traces/terminal/paper.h"
#include "traces/terminal/progress.h"
#include "traces/text.h"
#include "traces/trial/findings.h"
#include "traces/trial/play.h"
#include "traces/trial/print_run.h"
#include "traces/trial/prover.h"
#include "traces/trial/sweep.h"
#include "traces/trial/trial_system.h"
#include "traces/writer.h"

namespace trial {
namespace {

using enum terminal::ExitCode;

constexpr std::size_t kExplained = 3;  // findings; the others are only named

struct Options {
  std::string seed;
  std::string seeds;
  Shown shown;
  std::string findings = "findings";  // the folder for traces
  std::string budget = "auto";        // for making a failure smaller; "0": it stays as it is
  SweepOptions sweep;
};

int worst(const std::vector<Finding>& findings) {
  int code = kHolds;
  for (const Finding& finding : findings) {
    code = terminal::worse(terminal::exit_code(finding.cause.kind), code);
  }
  return code;
}

int sweep(const Trial& trial, const commands::System& system, const Options& options) {
  const commands::SeedRange seeds = commands::parse_range(options.seeds, "--seeds");
  const commands::Search search =
      commands::search_of(options.budget, "--explain", options.sweep.jobs);
  commands::check_folder_can_be_made(options.findings, "--findings");
  terminal::ProgressLine line(false);
  SweepOptions how = options.sweep;
  how.first = seeds.first;
  how.last = seeds.last;
  how.interrupted = terminal::interrupted;
  how.progress = [&](std::uint64_t seeds) {
    line.show(seeds, how.last - how.first + 1, std::to_string(seeds) + " seeds");
  };
  const Swept swept = sweep(trial, how);
  const double took_s = line.elapsed_s();
  line.clear();
  for (std::size_t i = 0; i < swept.findings.size(); ++i) {
    const Finding& finding = swept.findings[i];
    const std::string property =
        finding.cause.property.empty() ? "" : finding.cause.property + ": ";
    traces::say("{} of {} seeds, the first is {}: {}{}\n\n", finding.seeds, swept.seeds,
                finding.first, property, terminal::harmless(finding.message));
    if (i < kExplained && finding.cause.kind != fuzz::Kind::unsupported) {
      const std::string why = keep_and_explain(system, finding.traces, options.findings, search);
      traces::say("{}{}", why, why.empty() ? "" : "\n");
    }
  }
  const bool cut_short = swept.findings.empty() && terminal::interrupted();
  const std::uint64_t all = how.last - how.first + 1;
  const std::string of_all =
      swept.seeds < all ? " of " + std::to_string(all) + ", interrupted," : "";
  const bool missed = !cut_short && swept.findings.empty() && !swept.missed.empty();
  if (missed) {
    traces::say("Too rare       {}\n", fmt::join(swept.missed, "\n               "));
  }
  traces::say("Seeds          {}{} in {:.1f} s; {} events, {} faults\nVerdict        {}\n",
              swept.seeds, of_all, took_s, swept.events, swept.faults,
              cut_short                ? "INTERRUPTED, and no seed failed so far"
              : missed                 ? "QUOTA MISSED, and no seed failed"
              : swept.findings.empty() ? "HOLDS"
                                       : terminal::verdict_of_failure(worst(swept.findings)));
  return cut_short ? int{kInterrupted} : missed ? int{kQuotaMissed} : worst(swept.findings);
}

int run(const Trial& trial, const commands::System& system, const Options& options) {
  if (options.seeds.empty() == options.seed.empty()) {
    throw faults::InputError("run: expected either --seed or --seeds");
  }
  return options.seeds.empty()
             ? show(trial, {.seed = commands::natural(options.seed, "--seed")}, options.shown)
             : sweep(trial, system, options);
}

}  // namespace

int show(const Trial& trial, Play how, const Shown& shown) {
  return commands::conclude(play_and_print(trial, std::move(how), shown, "", ""), shown.verify);
}

int run_program(int count, char** arguments, const Trial& trial) {
  Options options;
  const auto system = system_of(trial, count > 0 ? arguments[0] : trial.name);
  CLI::App program(trial.about.empty() ? "Tries " + trial.name + " in the simulation"
                                       : trial.about);
  program.require_subcommand(1);
  std::function<int()> action;
  CLI::App* run_command = program.add_subcommand("run", "Try seeds. Each gives one universe");
  commands::when_chosen(*run_command, action, [&] { return run(trial, *system, options); });
  run_command->add_option("--seeds", options.seeds, "Try all seeds from A to B, written A..B");
  run_command->add_option("--seed", options.seed,
                          "Show what happens with this one. It runs in this process, so that a\n"
                          "debugger can follow it");
  run_command
      ->add_option("--repeat", options.sweep.repeat_percent,
                   "How many percent of the seeds to run twice. Both runs must be equal")
      ->check(CLI::Range(0, 100))
      ->capture_default_str();
  run_command
      ->add_option("--hang-after", options.sweep.hang_after_s,
                   "A run that takes longer fails; seconds of processor time")
      ->check(CLI::Range(1, 86'400))
      ->capture_default_str();
  run_command->add_option("--findings", options.findings, "The folder for traces of failures")
      ->capture_default_str();
  run_command
      ->add_option("--explain,--budget", options.budget,
                   std::string("How much to shrink a failure; 0: not at all.") +
                       commands::kBudgetForms)
      ->capture_default_str();
  run_command
      ->add_option("--jobs", options.sweep.jobs,
                   "How many runs to make at the same time; default: one per processor")
      ->check(CLI::Range(1, 1024));
  commands::add_shown(*run_command, options.shown);
  const auto replay = [&](const traces::Trace& trace, const std::string& file) {
    try {
      return play_and_print(trial, {.recipe = &trace}, options.shown, system->program, file);
    } catch (const faults::InputError& error) {
      throw faults::InputError(file + ": " + error.what());
    }
  };
  for (CLI::App* each :
       {run_command, &commands::add_replay(program, *system, options.shown, action, replay)}) {
    each->add_flag("--live", options.shown.live,
                   "Also write what machines print to standard error, while the run goes on");
  }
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
