#include "traces/commands/run/run.h"

#include "traces/commands/budget.h"
#include "traces/commands/words.h"
#include "traces/runs/processes/hang_limit.h"
#include "traces/text.h"
#include "traces/writer.h"

namespace commands {
namespace {

std::uint64_t chosen_seed(const RunOptions& options) {
  return options.seed.empty() ? 1 : natural(options.seed, "--seed");
}

int print_recipe(Runner& runner, const RunOptions& options) {
  const traces::Trace recipe = runner.recipe(chosen_seed(options));
  traces::say("{}", traces::indented(options.prints_plan       ? to_json(recipe.plan)
                                     : options.prints_workload ? recipe.workload
                                                               : recipe.scenario));
  return kHolds;
}

// A file that cannot be saved is reported after the run, whose report is worth more.
int run_one(const System& system, Runner& runner, const RunOptions& options) {
  std::optional<OneRun> run = runner.run(chosen_seed(options));
  if (!run) {
    return not_retold(system, "seed " + options.seed);
  }
  std::vector<std::string> notes;
  if (!options.save_as.empty()) {
    try {
      traces::save(run->trace(), options.save_as, options.replaces, "--save-trace");
      notes.push_back(note_line("Trace", options.save_as));
    } catch (const faults::InputError& error) {
      run->unsaved.emplace_back(error.what());
    }
  }
  const int code = run->conclude(notes);
  std::vector<std::string> errors = run->unsaved;
  // A plan that somebody wrote and that strikes nobody is a mistake, and the verdict hides it.
  const bool has_no_failure = code == kHolds || code == kInconclusive;
  if (has_no_failure && run->is_plan_idle) {
    const traces::Trace trace = run->trace();
    errors.push_back(fmt::format(
        "--plan: {}: none of its {} faults struck before the end of the run at {:.1f} s",
        options.plan_file, trace.plan.faults.size(), traces::seconds(trace.verdict.at_us)));
  }
  for (const std::string& error : errors) {
    traces::say(stderr, "{}: {}\n", system.name, error);
  }
  return has_no_failure && !errors.empty() ? int{kUsage} : code;
}

}  // namespace

void check_run_options(const RunOptions& options) {
  if (options.seeds.empty() == options.seed.empty() && !options.prints_recipe()) {
    throw faults::InputError("expected either --seed or --seeds");
  }
  chosen_seed(options);
  if (!options.seeds.empty()) {
    parse_range(options.seeds, "--seeds");
  } else if (!options.stop_on.empty() || !options.traces_folder.empty()) {
    throw faults::InputError(std::string(options.stop_on.empty() ? "--save-traces" : "--stop-on") +
                             ": it is about a sweep; expected --seeds");
  }
  if (options.has_no_faults && !options.plan_file.empty()) {
    throw faults::InputError("--plan and --no-faults contradict each other; give one of them");
  }
  search_of(options.budget, "--explain");
  if (!options.save_as.empty()) {
    traces::check_can_save(options.save_as, options.replaces, "--save-trace");
  }
}

// The run of --seed has no limit, so the default of a sweep does not apply to its explanation.
void set_hang_limit(const RunOptions& options) {
  const SweepOptions& sweep = options.sweep;
  if (sweep.hang_after_us != 0) {
    runs::set_hang_limit({.us = sweep.hang_after_us, .is_given = true});
  } else if (!options.seeds.empty()) {
    runs::set_hang_limit({.us = sweep.hang_after_s * 1'000'000});
  }
}

int run_seeds(const Chosen& chosen, const RunOptions& options) {
  check_run_options(options);
  set_hang_limit(options);
  const std::unique_ptr<Runner> runner = chosen.runner(options);
  if (options.prints_recipe()) {
    return print_recipe(*runner, options);
  }
  return (options.seeds.empty() ? run_one : run_sweep)(*chosen.system, *runner, options);
}

}  // namespace commands
