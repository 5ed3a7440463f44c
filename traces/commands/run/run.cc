#include "traces/commands/run/run.h"

#include "properties/engine/processes/hang_limit.h"
#include "properties/engine/trace/writer.h"
#include "system/text/json_text.h"
#include "system/text/text.h"
#include "traces/causes/budget.h"
#include "traces/causes/rerun.h"
#include "traces/commands/explain.h"
#include "traces/commands/run/run_sweep.h"
#include "traces/commands/run/searches.h"
#include "traces/terminal/words.h"

namespace commands {
namespace {

std::uint64_t chosen_seed(const RunOptions& options) {
  return options.seed.empty() ? 1 : natural(options.seed, "--seed");
}

// The machines may depend on the seed.
std::uint64_t first_seed_of(const RunOptions& options) {
  if (!options.seeds.empty()) {
    return parse_range(options.seeds, "--seeds").first;
  }
  return options.seed.empty() ? 1 : natural(options.seed, "--seed");
}

runs::Selection selection_of(const runs::System& system, const RunOptions& options) {
  runs::Selection selection{.scenarios = system.about.scenario_names(),
                            .has_no_faults = options.has_no_faults,
                            .workload_file = options.workload_file};
  if (const std::string& file = options.plan_file; !file.empty()) {
    const faults::Json scenario = drawn_apart(system, {.seed = first_seed_of(options)}).scenario;
    selection.plan = faults::plan_from_json(faults::read_json_file(file), file,
                                            system.about.reader(scenario, "scenario").plan);
  }
  return selection;
}

// For a seed that has not failed, and has the exit code `of_seed`. Returns that of the command.
int report_first_run(const runs::System& system, const RunOptions& options, int of_seed) {
  const std::optional<fuzz::Result>& failed = system.about.baseline.failed_run;
  if (!failed) {
    return of_seed;
  }
  const traces::Trace trace = system.parse(failed->trace);
  const traces::Conclusion conclusion = traces::decide(terminal::exit_code(trace.verdict.outcome));
  const std::string file = keep_trace(system, trace, options.findings);
  if (options.shown.json) {
    traces::say("{}\n", traces::dumped({{"type", "finding"},
                                        {"found_by", kFirstRun},
                                        {"verdict", to_json(trace.verdict)},
                                        {"trace", file}}));
  } else {
    traces::say("\nThat is the verdict of this seed alone. Found by {}: {}\n{}\n{}", kFirstRun,
                input::harmless(verdict_text(trace.verdict)), note_line("Trace", file),
                rows_of(conclusion));
  }
  return conclusion.exit_code;
}

// What is saved or compared comes from another process, because a system may keep something in
// static variables.
int run_one(const Chosen& chosen, const runs::System& seeds, const runs::Selection& selection,
            const RunOptions& options) {
  const runs::System& system = *chosen.system;
  const fuzz::Task task{.seed = chosen_seed(options), .compared = true};
  traces::Trace first;
  if (!options.save_as.empty() || options.repeats_all || selection.plan) {
    seeds.prepare(&task);
    // As the run that is shown, it has no limit of time.
    const std::optional<std::string> text =
        traces::Apart([&] { return seeds.play_seed(task, false).result.trace; }).wait();
    if (!text) {
      return not_retold(system, "seed " + options.seed);
    }
    first = system.parse(*text);
  }
  Shown shown = options.shown;
  shown.verify = options.repeats_all;
  Replayed replayed = chosen.show(
      seeds, {.seed = task.seed, .trace = shown.verify ? &first : nullptr, .shown = shown});
  const auto report = [&](const std::vector<std::string>& notes) {
    replayed.notes.insert(replayed.notes.end(), notes.begin(), notes.end());
    const int code = conclude(replayed, shown.verify);
    return code == kHolds || code == kInconclusive ? report_first_run(system, options, code) : code;
  };
  const bool has_given_faults = selection.plan && !selection.plan->faults.empty();
  return finish_run(system,
                    {.trace = [&] { return first; },
                     .conclude = report,
                     .is_plan_idle = has_given_faults && replayed.faults == 0},
                    options);
}

}  // namespace

int print_recipe(const traces::Trace& recipe, const RunOptions& options) {
  traces::say("{}", traces::indented(options.prints_plan       ? to_json(recipe.plan)
                                     : options.prints_workload ? recipe.workload
                                                               : recipe.scenario));
  return kHolds;
}

// A file that cannot be saved is reported after the run, whose report is worth more.
int finish_run(const runs::System& system, OneRun run, const RunOptions& options) {
  std::vector<std::string> notes;
  if (!options.save_as.empty()) {
    try {
      traces::save(run.trace(), options.save_as, options.replaces, "--save-trace");
      notes.push_back(note_line("Trace", options.save_as));
    } catch (const faults::InputError& error) {
      run.unsaved.emplace_back(error.what());
    }
  }
  const int code = run.conclude(notes);
  std::vector<std::string> errors = run.unsaved;
  // A plan that somebody wrote and that strikes nobody is a mistake, and the verdict hides it.
  const bool has_no_failure = code == kHolds || code == kInconclusive;
  if (has_no_failure && run.is_plan_idle) {
    const traces::Trace trace = run.trace();
    errors.push_back(fmt::format(
        "--plan: {}: none of its {} faults struck before the end of the run at {:.1f} s",
        options.plan_file, trace.plan.faults.size(), traces::seconds(trace.verdict.at_us)));
  }
  for (const std::string& error : errors) {
    traces::say(stderr, "{}: {}\n", system.about.name, error);
  }
  return has_no_failure && !errors.empty() ? int{kUsage} : code;
}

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
  const search::SweepOptions& sweep = options.sweep;
  if (sweep.hang_after_us != 0) {
    runs::set_hang_limit({.us = sweep.hang_after_us, .is_given = true});
  } else if (!options.seeds.empty()) {
    runs::set_hang_limit({.us = sweep.hang_after_s * 1'000'000});
  }
}

int run_seeds(const Chosen& chosen, const RunOptions& options) {
  check_run_options(options);
  set_hang_limit(options);
  const runs::System& system = *chosen.system;
  const runs::Selection selection = selection_of(system, options);
  const std::shared_ptr<const runs::System> seeds = system.select(selection);
  if (options.prints_recipe()) {
    return print_recipe(drawn_apart(*seeds, {.seed = chosen_seed(options)}), options);
  }
  if (options.seeds.empty()) {
    return run_one(chosen, *seeds, selection, options);
  }
  return run_sweep({.system = system, .seeds = *seeds, .plan = selection.plan}, options);
}

}  // namespace commands
