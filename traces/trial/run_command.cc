#include "traces/trial/run_command.h"

#include <algorithm>

#include "traces/apart.h"
#include "traces/commands/checks.h"
#include "traces/commands/explain.h"
#include "traces/commands/words.h"
#include "traces/terminal/interrupt.h"
#include "traces/terminal/paper.h"
#include "traces/terminal/progress.h"
#include "traces/text.h"
#include "traces/trial/print_run.h"
#include "traces/trial/trial_system.h"
#include "traces/writer.h"

namespace trial {
namespace {

using enum terminal::ExitCode;

constexpr std::size_t kExplained = 3;  // findings; the others are only named

int worst(const std::vector<Finding>& findings) {
  int code = kHolds;
  for (const Finding& finding : findings) {
    code = terminal::worse(terminal::exit_code(finding.cause.kind), code);
  }
  return code;
}

// Keeps its traces and explains it. Programs take long to run, so of theirs it shrinks only the one
// with the fewest faults.
std::string explanation_of(const Trial& trial, const commands::System& system,
                           std::vector<std::string> traces, const RunOptions& options) {
  if (trial.source && !traces.empty()) {
    terminal::ProgressLine line(false);
    line.announce(0, 0, "explaining the failure, which takes a run for each fault");
    traces = {*std::ranges::min_element(traces, {}, [&](const std::string& text) {
      return system.parse(text).plan.faults.size();
    })};
  }
  return keep_and_explain(system, traces, options.findings,
                          commands::search_of(options.budget, "--explain", options.sweep.jobs),
                          options.shown.json);
}

// Its run would hang or crash again, so it is not explained. Returns the file; empty: none.
std::string keep_trace_of_dead(const Trial& trial, const commands::System& system,
                               const Finding& finding, const RunOptions& options) {
  if (finding.cause.kind != fuzz::Kind::hung && finding.cause.kind != fuzz::Kind::crashed) {
    return {};
  }
  const std::string text =
      subject_of(trial).trace_of_dead({.seed = finding.first}, finding.message);
  return text.empty() ? "" : keep_trace(system, system.parse(text), options.findings);
}

faults::Json report_findings(const Trial& trial, const commands::System& system, const Swept& swept,
                             const RunOptions& options) {
  faults::Json all = faults::Json::array();
  for (const Finding& finding : swept.findings) {
    const std::string property =
        finding.cause.property.empty() ? "" : finding.cause.property + ": ";
    if (!options.shown.json) {
      traces::say("{} of {} seeds, the first is {}: {}\n\n", finding.seeds, swept.seeds,
                  finding.first, terminal::harmless(property + finding.message));
    }
    std::fflush(stdout);
    std::string file = keep_trace_of_dead(trial, system, finding, options);
    std::string why;
    if (all.size() < kExplained && finding.cause.kind != fuzz::Kind::unsupported) {
      why = explanation_of(trial, system, finding.traces, options);
    } else if (!finding.traces.empty() && finding.cause.kind != fuzz::Kind::unsupported) {
      file = keep_trace(system, system.parse(finding.traces.front()), options.findings);
    }
    if (!file.empty() && !options.shown.json) {
      traces::say("Trace          {}\n\n", file);
    }
    traces::say("{}", why.empty() || options.shown.json ? "" : why + "\n");
    const faults::Json explained = faults::Json::parse(why, nullptr, false);
    all.push_back({{"kind", to_string(finding.cause.kind)},
                   {"property", finding.cause.property},
                   {"message", finding.message},
                   {"seeds", finding.seeds},
                   {"first", finding.first},
                   {"explanation", explained.is_object() ? explained : faults::Json()}});
    if (!file.empty()) {
      all.back()["trace"] = file;
    }
  }
  return all;
}

// Every other seed would fail in the same way, and take as long.
Swept failed_set_up(const Violation& failure) {
  const fuzz::Cause cause{fuzz::Kind::safety_violated, failure.property, "", ""};
  return {.seeds = 1, .findings = {{cause, failure.what, 1, 1, {}}}};
}

int run_many(const Trial& trial, const commands::System& system, const RunOptions& options) {
  const commands::SeedRange seeds = commands::parse_range(options.seeds, "--seeds");
  commands::search_of(options.budget, "--explain");
  commands::check_folder_can_be_made(options.findings, "--findings");
  terminal::ProgressLine line(false);
  SweepOptions how = options.sweep;
  how.first = seeds.first;
  how.last = seeds.last;
  how.interrupted = terminal::interrupted;
  const std::uint64_t all = how.last - how.first + 1;
  const auto running = [&](std::uint64_t done) {
    return fmt::format("{} seeds; running seed {}", done, std::min(how.first + done, how.last));
  };
  how.progress = [&](std::uint64_t done) { line.show(done, all, running(done)); };
  const auto on_run = [&](const fuzz::Done& done, const std::vector<fuzz::Failure>& failures) {
    if (options.prints_digests && done.first.result) {
      line.clear();
      traces::say("{} {}\n", done.first.task.seed, traces::hex(done.first.result->digest));
    }
    return failures.empty() || !options.stops_at_first;
  };
  const bool cannot_start = trial.source && trial.source->set_up_failure;
  if (trial.source && !cannot_start) {
    line.announce(0, all, running(0));
  }
  const Swept swept =
      cannot_start ? failed_set_up(*trial.source->set_up_failure) : sweep(trial, how, on_run);
  const double took_s = line.elapsed_s();
  line.clear();
  const faults::Json findings = report_findings(trial, system, swept, options);
  const bool cut_short = swept.findings.empty() && terminal::interrupted();
  const bool missed = !cut_short && swept.findings.empty() && !swept.missed.empty();
  const int code = cut_short ? int{kInterrupted}
                   : missed  ? int{kQuotaMissed}
                             : worst(swept.findings);
  std::optional<commands::Checks> checks;
  if (system.checks && !cannot_start) {
    checks = {*system.checks, swept.faults, code == kHolds && !options.has_no_faults,
              system.warnings};
  }
  if (options.shown.json) {
    faults::Json json{{"seeds", swept.seeds}, {"events", swept.events},   {"faults", swept.faults},
                      {"findings", findings}, {"too_rare", swept.missed}, {"exit_code", code}};
    json.update(checks ? json_of(*checks) : faults::Json::object());
    traces::say("{}", traces::indented(json));
    return code;
  }
  const std::string of_all =
      swept.seeds < all
          ? fmt::format(" of {}{}", all, terminal::interrupted() ? ", interrupted," : "")
          : "";
  if (missed) {
    traces::say("Too rare       {}\n", fmt::join(swept.missed, "\n               "));
  }
  traces::say("Seeds          {}{} in {:.1f} s; {} events, {} faults\n{}Verdict        {}\n",
              swept.seeds, of_all, took_s, swept.events, swept.faults,
              checks ? rows_of(*checks) : "",
              cut_short                ? "INTERRUPTED, and no seed failed so far"
              : missed                 ? "QUOTA MISSED, and no seed failed"
              : swept.findings.empty() ? "HOLDS"
                                       : terminal::verdict_of_failure(code));
  return code;
}

// What is saved or compared comes from runs in other processes, because a scene may keep something
// in static variables.
int run_one(const Trial& trial, const commands::System& system, const RunOptions& options) {
  const std::uint64_t seed = commands::natural(options.seed, "--seed");
  const auto trace_text = [&] {
    return traces::Apart([&] { return traces::to_text(play(trial, {.seed = seed}).trace); }).wait();
  };
  std::optional<traces::Trace> first;
  if (!options.save_as.empty()) {
    traces::check_can_save(options.save_as, options.replaces, "--save-trace");
  }
  if (!options.save_as.empty() || options.repeats_all) {
    const std::optional<std::string> text = trace_text();
    if (!text) {
      return commands::not_retold(system, "seed " + options.seed);
    }
    first = system.parse(*text);
  }
  if (!options.save_as.empty()) {
    traces::save(*first, options.save_as, options.replaces, "--save-trace");
  }
  commands::Shown shown = options.shown;
  shown.verify = options.repeats_all;
  const Play how{.seed = seed, .recipe = options.repeats_all ? &*first : nullptr};
  return commands::conclude(play_and_print(trial, how, shown, "", ""), shown.verify);
}

}  // namespace

void add_run_options(CLI::App& command, RunOptions& options) {
  command.add_option("--seeds", options.seeds, "Try all seeds from A to B, written A..B");
  command.add_option("--seed", options.seed,
                     "Show what happens with this one. It runs in this process, so that a\n"
                     "debugger can follow it");
  command
      .add_option("--repeat", options.sweep.repeat_percent,
                  "How many percent of the seeds to run twice. Both runs must be equal")
      ->check(CLI::Range(0, 100))
      ->capture_default_str();
  command
      .add_option("--hang-after", options.sweep.hang_after_s,
                  "A run that takes longer fails; seconds of processor time")
      ->check(CLI::Range(1, 86'400))
      ->capture_default_str();
  command.add_option("--findings", options.findings, "The folder for traces of failures")
      ->capture_default_str();
  command
      .add_option(
          "--explain,--budget", options.budget,
          std::string("How much to shrink a failure; 0: not at all.") + commands::kBudgetForms)
      ->capture_default_str();
  command
      .add_option("--jobs", options.sweep.jobs,
                  "How many runs to make at the same time; default: one per processor")
      ->check(CLI::Range(1, 1024));
  commands::add_shown(command, options.shown);
  command.add_flag("--live", options.shown.live,
                   "Also write what machines print to standard error, while the run goes on");
  command.add_flag("--no-faults", options.has_no_faults, "Inject no faults");
  command.add_flag("--repeat-check", options.repeats_all,
                   "Run each seed twice; the exit code is 4 if the runs differ");
  command.add_flag("--stop-at-first", options.stops_at_first, "End at the first seed that fails");
  CLI::Option* const json = command.add_flag("--json", options.shown.json, "Print JSON");
  command.add_flag("--digests", options.prints_digests, "Print the digest of each seed")
      ->excludes(json);
  command.add_option("--save-trace", options.save_as, "Write the trace of --seed to this file")
      ->needs("--seed");
  command.add_flag("--force", options.replaces, "Replace that file if it exists");
}

int run_seeds(Trial trial, const std::string& called_as, RunOptions options) {
  if (options.seeds.empty() == options.seed.empty()) {
    throw faults::InputError(std::string(trial.source ? "test" : "run") +
                             ": expected either --seed or --seeds");
  }
  if (options.has_no_faults) {
    trial.kinds.emplace();
  }
  options.sweep.repeat_percent = options.repeats_all ? 100 : options.sweep.repeat_percent;
  return (options.seeds.empty() ? run_one : run_many)(trial, *system_of(trial, called_as), options);
}

}  // namespace trial
