#include <cstdio>
#include <memory>
#include <string>

#include "properties/universe/shipped_scenarios.h"
#include "properties/universe/universe.h"
#include "traces/lottery/commands.h"
#include "traces/lottery/draw_file.h"
#include "traces/lottery/exit_code.h"
#include "traces/lottery/report.h"
#include "traces/lottery/run_options.h"
#include "traces/lottery/trace_of.h"
#include "traces/commands/explain.h"
#include "traces/terminal/interrupt.h"
#include "traces/terminal/paper.h"
#include "traces/terminal/progress.h"
#include "traces/text.h"
#include "traces/writer.h"

namespace cli {
namespace {

using properties::Report;

// In lines that fit beside the names of the options.
std::string scenario_help() {
  std::string text = "A shipped scenario or a JSON file. Shipped are";
  for (const auto& [name, json] : properties::shipped_scenarios()) {
    text += " " + name;
  }
  return terminal::wrapped(text, 76, 0, 0);
}

Played run_once(const RunOptions& options) {
  Playing how{.shown_as = options.json ? nullptr : "", .records = options.repeat_check};
  if (!options.save_draws.empty()) {
    how.before = [](properties::Universe& universe) { universe.keep_draw_records(); };
  }
  return play(options.recipe(options.seed), how);
}

// Returns the error if a file could not be saved, so that the report can be printed first.
std::string save_files(const RunOptions& options, const Report& report, RunFigures& figures) {
  std::string problem;
  const auto save = [&](const std::string& file, const std::string& note, const auto& write) {
    try {
      if (!file.empty()) {
        write();
        figures.notes.push_back(note);
      }
    } catch (const faults::InputError& error) {
      problem = error.what();
    }
  };
  const std::string& draws = options.save_draws;
  save(draws,
       fmt::format("Draws          {}, check them with: {} verify-draw {}", draws,
                   quoted(options.program), quoted(draws)),
       [&] { save_draw_records(report.draw_records, draws, options.force); });
  save(options.save_trace, "Trace          " + options.save_trace, [&] {
    traces::save(trace_of(options.recipe(options.seed), report), options.save_trace, options.force,
                 "--save-trace");
  });
  return problem;
}

// A plan that somebody wrote and that strikes nobody is a mistake, and the verdict says nothing
// about it.
bool plan_did_nothing(const RunOptions& options, const Report& report) {
  return !options.plan_file.empty() && report.whole && !report.idle.empty() &&
         report.idle.size() == options.plan->faults.size();
}

int ending(const RunOptions& options, const Report& report, const RunFigures& figures) {
  const int code = exit_code(report.verdict);
  if (code == kHolds && figures.divergence.empty() && plan_did_nothing(options, report)) {
    traces::say(stderr,
                "drawproof: --plan: {}: none of its {} faults struck before the end of the run at "
                "{:.1f} s\n",
                options.plan_file, report.idle.size(), traces::seconds(report.end));
    return kUsage;
  }
  if (!figures.divergence.empty()) {
    return worse(code, kNonDeterminism);
  }
  const bool cut_short = options.repeat_check && !figures.repeated;
  return code == kHolds && cut_short ? static_cast<int>(kInterrupted) : code;
}

// Keeps the trace and says why the run failed.
std::string explanation_of(const RunOptions& options, const Report& report) {
  const int code = exit_code(report.verdict);
  if (options.explain == "0" || code == kHolds || code == kInterrupted) {
    return {};
  }
  return keep_and_explain(
      *lottery_system(options.program), {to_text(trace_of(options.recipe(options.seed), report))},
      options.findings, commands::search_of(options.explain, "--explain"), options.json);
}

int run_single(const RunOptions& options) {
  if (!options.json) {
    print_header(options);
  }
  terminal::ProgressLine clock(true);
  const Played run = run_once(options);
  const Report& report = run.report;
  RunFigures figures;
  figures.wall_s = clock.elapsed_s();
  if (options.repeat_check && report.verdict != properties::Verdict::interrupted) {
    const Played again = run_once(options);
    figures.repeated = again.report.verdict != properties::Verdict::interrupted;
    figures.divergence = figures.repeated ? parting(run, again) : std::string();
    if (figures.repeated && figures.divergence.empty() && report.digest != again.report.digest) {
      figures.divergence = "same events, different digests";
    }
  }
  const std::string not_saved = save_files(options, report, figures);
  if (options.json) {
    figures.explanation = explanation_of(options, report);
    print_json(options, report, figures);
  } else {
    print_report(options, report, figures);
    std::fflush(stdout);
    const std::string why = explanation_of(options, report);
    traces::say("{}{}", why.empty() ? "" : "\n", why);
  }
  const int code = ending(options, report, figures);
  if (!not_saved.empty()) {
    traces::say(stderr, "drawproof: {}\n", not_saved);
  }
  return code == kHolds && !not_saved.empty() ? static_cast<int>(kUsage) : code;
}

void list_scenarios(bool as_json) {
  faults::Json list = faults::Json::array();
  for (const auto& [name, json] : properties::shipped_scenarios()) {
    const std::string about = properties::load_scenario(name).about;
    if (as_json) {
      list.push_back({{"name", name}, {"about", about}});
    } else {
      traces::say("{:20} {}\n", name, about);
    }
  }
  if (as_json) {
    traces::say("{}", traces::indented(faults::Json{{"version", 1}, {"scenarios", list}}));
  }
}

int run_or_print(RunOptions& options) {
  if (options.list) {
    list_scenarios(options.json);
    return kHolds;
  }
  options.check();
  terminal::catch_interrupts();
  const faults::Json printed = options.print_plan ? to_json(options.plan_for(options.seed))
                               : options.print_workload
                                   ? to_json(options.workload_for(options.seed))
                               : options.print_scenario ? to_json(options.scenario)
                                                        : faults::Json();
  if (!printed.is_null()) {
    traces::say("{}", traces::indented(printed));
    return kHolds;
  }
  return options.range ? run_sweep(options) : run_single(options);
}

}  // namespace

void add_run(CLI::App& program, const std::string& called_as, Action& action) {
  auto options = std::make_shared<RunOptions>();
  options->program = called_as;
  CLI::App* run = program.add_subcommand(
      "run",
      "Run the lottery in a simulated universe and check every property. One seed gives one\n"
      "universe. A sweep (--seeds) runs many seeds and prints one summary");
  auto* seed =
      run->add_option("--seed", options->seed_text, "The seed, which determines the whole run")
          ->capture_default_str();
  auto* seeds = run->add_option("--seeds", options->seeds,
                                "Run a sweep over all seeds from A to B, written A..B");
  seed->excludes(seeds);
  run->add_option("--scenario", options->scenario_name, scenario_help())->capture_default_str();
  run->add_option("--plan", options->plan_file,
                  "A JSON file with the faults to inject, instead of those that the seed draws");
  run->add_option("--workload", options->workload_file,
                  "A JSON file with what the users do, instead of what the seed draws");
  run->add_flag("--no-faults", options->no_faults, "Inject no faults");
  run->add_flag("--repeat-check", options->repeat_check,
                "Run each seed twice. The exit code is 4 if the two runs differ");
  run->add_flag("--json", options->json, "Print the report as JSON on standard output");
  run->add_flag("--list", options->list,
                "Do not run. Print the shipped scenarios, and what happens in them");
  auto* print_plan = run->add_flag("--print-plan", options->print_plan,
                                   "Do not run. Print the faults that would be injected, as JSON\n"
                                   "for --plan")
                         ->excludes(seeds);
  run->add_flag("--print-workload", options->print_workload,
                "Do not run. Print what the users would do, as JSON for --workload")
      ->excludes(seeds)
      ->excludes(print_plan);
  run->add_flag("--print-scenario", options->print_scenario,
                "Do not run. Print the scenario with all its fields, as JSON for --scenario")
      ->excludes(seeds)
      ->excludes(print_plan);
  run->add_option("--digests", options->digests_file,
                  "Sweep: write the seed and the digest of each run as a line to this file")
      ->needs(seeds);
  run->add_option(
         "--quota", options->quota_file,
         "Sweep: exit with code 7 if a coverage probe fired less often than\n"
         "this JSON file demands. For the shipped scenarios: properties/probes.json")
      ->needs(seeds)
      ->excludes("--plan")
      ->excludes("--no-faults");
  run->add_flag("--stop-at-first", options->stop_at_first,
                "Sweep: stop at the first seed that fails")
      ->needs(seeds);
  run->add_option("--stop-on", options->stop_on,
                  "Sweep: stop at the first seed that violates one of these properties, such as S3")
      ->needs(seeds);
  run->add_option("--jobs", options->jobs,
                  "Sweep: how many runs to make at the same time; default: one per processor")
      ->check(CLI::Range(1, 1024))
      ->needs(seeds);
  run->add_option("--hang-after", options->hang_after,
                  "Sweep: a run that takes longer than this, in processor time, fails")
      ->capture_default_str()
      ->needs(seeds);
  auto* trace = run->add_option("--save-trace", options->save_trace,
                                "Write a trace of the run to this file, for `replay`")
                    ->excludes(seeds);
  auto* traces = run->add_option("--save-traces", options->save_traces,
                                 "Sweep: write a trace of each failing seed to this folder")
                     ->needs(seeds);
  run->add_option("--save-draws", options->save_draws,
                  "Write the public records of the draws to this file, for `verify-draw`")
      ->excludes(seeds);
  run->add_flag("--force", options->force, "Replace files that exist already");
  run->add_flag("--verbose", options->verbose,
                "Print every property that holds, and every coverage probe that never fired");
  run->add_option("--explain", options->explain,
                  std::string("How much to shrink a run that fails, before the report says why;\n"
                              "0: do not explain failures.") +
                      commands::kBudgetForms)
      ->capture_default_str();
  run->add_option("--findings", options->findings,
                  "The folder for the traces of the failures that are explained")
      ->capture_default_str();
  trace->excludes(traces);
  run->callback([options, &action] { action = [options] { return run_or_print(*options); }; });
}

}  // namespace cli
