#include "traces/trial/program.h"

#include <unistd.h>

#include <CLI/CLI.hpp>
#include <algorithm>

#include "traces/commands/words.h"
#include "traces/story/in_order.h"
#include "traces/story/words.h"
#include "traces/terminal/colour.h"
#include "traces/terminal/exit_code.h"
#include "traces/terminal/interrupt.h"
#include "traces/terminal/paper.h"
#include "traces/terminal/progress.h"
#include "traces/terminal/telling.h"
#include "traces/text.h"
#include "traces/trial/failures.h"
#include "traces/trial/findings.h"
#include "traces/trial/play.h"
#include "traces/trial/sweep.h"
#include "traces/trial/trace_commands.h"
#include "traces/writer.h"

namespace trial {
namespace {


using enum terminal::ExitCode;

constexpr std::size_t kExplained = 3;  // findings; the others are only named

struct Options {
  std::string seed;
  std::string seeds;
  TraceOptions of;  // a trace; `shown` is also that of `run`
  Keeping keeping;
  SweepOptions sweep;
};

int worst(const std::vector<Finding>& findings) {
  int code = kHolds;
  for (const Finding& finding : findings) {
    code = terminal::worse(terminal::exit_code(finding.cause.kind), code);
  }
  return code;
}

int sweep(const Trial& trial, const Options& options) {
  const commands::SeedRange seeds = commands::parse_range(options.seeds, "--seeds");
  check(options.keeping);
  terminal::ProgressLine line(false);
  SweepOptions how = options.sweep;
  how.first = seeds.first;
  how.last = seeds.last;
  how.jobs = options.keeping.jobs;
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
    if (i < kExplained) {
      const std::string why = explained(trial, options.keeping, finding.traces);
      traces::say("{}{}", why, why.empty() ? "" : "\n");
    }
  }
  const bool cut_short = swept.findings.empty() && terminal::interrupted();
  const std::uint64_t all = how.last - how.first + 1;
  const std::string of_all =
      swept.seeds < all ? " of " + std::to_string(all) + ", interrupted," : "";
  traces::say("Seeds          {}{} in {:.1f} s; {} events, {} faults\nVerdict        {}\n",
              swept.seeds, of_all, took_s, swept.events, swept.faults,
              cut_short                ? "INTERRUPTED, and no seed failed so far"
              : swept.findings.empty() ? "HOLDS"
                                       : "DOES NOT HOLD");
  return cut_short ? static_cast<int>(kInterrupted) : worst(swept.findings);
}

int run(const Trial& trial, const Options& options) {
  if (options.seeds.empty() == options.seed.empty()) {
    throw faults::InputError("run: expected either --seed or --seeds");
  }
  return options.seeds.empty()
             ? show(trial, {.seed = commands::natural(options.seed, "--seed")}, options.of.shown)
             : sweep(trial, options);
}

}  // namespace

bool Shown::has(const story::Line& line) const {
  const double at_s = static_cast<double>(line.at_us) / 1e6;
  return at_s >= from_s && at_s <= until_s &&
         (follow.empty() || (line.who + " " + line.what).find(follow) != std::string::npos);
}

void check(const Shown& shown) {
  if (!(shown.from_s <= shown.until_s)) {
    throw faults::InputError("--until: expected no less than --from");
  }
}

int show(const Trial& trial, Play how, const Shown& shown) {
  check(shown);
  how.tells = true;
  how.interrupted = terminal::interrupted;
  const Played played = play(trial, how);
  const story::Story& story = *played.story;
  story::Words words(story);
  std::vector<story::Line> lines = all_lines(story, words);
  for (const story::Violation& violation : story.violations) {
    lines.push_back({violation.at_us, "VIOLATED", violation.property + ": " + violation.what, ""});
  }
  story::in_order(lines, &story::Line::at_us);
  terminal::Telling telling(terminal::paper_width(), terminal::wants_colour("auto"));
  for (const story::Line& line : lines) {
    if (shown.has(line)) {
      telling.step(line);
    }
  }
  const traces::Verdict& verdict = played.trace.verdict;
  traces::say("{}\nDigest         {}\nVerdict        {}\n", telling.take(),
              traces::hex(verdict.digest),
              verdict.outcome == traces::Outcome::holds ? "HOLDS" : "DOES NOT HOLD");
  return verdict.outcome == traces::Outcome::holds         ? kHolds
         : verdict.outcome == traces::Outcome::interrupted ? kInterrupted
         : verdict.outcome == traces::Outcome::aborted     ? kAborted
                                                           : kSafetyViolated;
}

int run_program(int count, char** arguments, const Trial& trial) {
  Options options;
  Keeping& keeping = options.keeping;
  keeping.program = count > 0 ? arguments[0] : trial.name;
  CLI::App program(trial.about.empty() ? "Tries " + trial.name + " in the simulation"
                                       : trial.about);
  program.require_subcommand(1);
  std::function<int()> action;
  CLI::App* run_command = program.add_subcommand("run", "Try seeds. Each gives one universe");
  run_command->callback([&] { action = [&] { return run(trial, options); }; });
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
  run_command->add_option("--findings", keeping.findings, "The folder for traces of failures")
      ->capture_default_str();
  const auto of_trace = [&](const char* name, const char* about,
                            int (*carry_out)(const Trial&, const TraceOptions&, const Keeping&)) {
    CLI::App* added = program.add_subcommand(name, about);
    added->callback([&, carry_out] {
      action = [&, carry_out] {
        try {
          return carry_out(trial, options.of, keeping);
        } catch (const faults::InputError& error) {
          const std::string what = error.what();
          const bool named = what.find(options.of.trace) != what.npos;
          throw faults::InputError(named ? what : options.of.trace + ": " + what);
        }
      };
    });
    added->add_option("TRACE", options.of.trace, "A trace that this program has written")
        ->required();
    return added;
  };
  CLI::App* replay_command = of_trace("replay", "Run a trace and show what happens", replay);
  CLI::App* explain_command =
      of_trace("explain", "Make a failure small, and say in a few lines why it happens", explain);
  CLI::App* shrink_command = of_trace(
      "shrink", "Remove the faults and steps from a trace that its failure does not need", shrink);
  CLI::App* view_command =
      of_trace("view", "Draw the run of a trace as a page for a browser", view);
  CLI::App* export_command = of_trace(
      "export", "Write what happens in the run of a trace in the format of another program",
      export_run);
  export_command
      ->add_option("--format", options.of.format,
                   "chrome (for ui.perfetto.dev), shiviz, or jsonl (JSON lines)")
      ->required();
  for (CLI::App* each : {run_command, explain_command, shrink_command}) {
    each->add_option("--explain,--budget", keeping.budget,
                     "How long to make a failure smaller, for instance 60s")
        ->capture_default_str();
    each->add_option("--jobs", keeping.jobs,
                     "How many runs to make at the same time; default: one per processor")
        ->check(CLI::Range(1, 1024));
  }
  for (CLI::App* each : {run_command, replay_command, export_command}) {
    each->add_option("--from", options.of.shown.from_s, "Show nothing before this virtual second");
    each->add_option("--until", options.of.shown.until_s, "Show nothing after this virtual second");
  }
  for (CLI::App* each : {run_command, replay_command}) {
    each->add_option("--follow", options.of.shown.follow,
                     "Show only lines with this text, such as the name of a machine");
  }
  for (CLI::App* each : {shrink_command, view_command, export_command}) {
    each->add_option("-o,--output", options.of.output,
                     "The file to write; default: beside the trace");
  }
  const auto system = system_of(trial, keeping.program);
  for (const auto add :
       {commands::add_diff, commands::add_fuzz, commands::add_report, commands::add_campaign}) {
    add(program, *system, action);
  }
  terminal::catch_interrupts();
  return commands::run_chosen(program, *system, action, count, arguments);
}

}  // namespace trial
