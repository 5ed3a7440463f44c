// `drawproof replay` runs the recipe of a trace again, prints what happens, and can compare the run
// with the trace.
#include <algorithm>
#include <cstdio>
#include <memory>
#include <optional>

#include "faults/nearest.h"
#include "traces/lottery/breakpoint.h"
#include "traces/cli/command.h"
#include "traces/lottery/disks.h"
#include "traces/lottery/event_log.h"
#include "traces/lottery/exit_code.h"
#include "traces/lottery/bugs/planted.h"
#include "traces/lottery/report.h"
#include "traces/lottery/run_options.h"
#include "traces/lottery/trace_of.h"
#include "traces/lottery/waits.h"
#include "traces/commands/explain.h"
#include "traces/terminal/colour.h"
#include "traces/terminal/interrupt.h"
#include "traces/terminal/paper.h"
#include "traces/terminal/progress.h"
#include "traces/text.h"
#include "traces/writer.h"

namespace cli {
namespace {

struct ReplayOptions {
  std::string program;
  std::string file;
  std::string from;   // virtual seconds; empty: the start
  std::string until;  // virtual seconds; empty: the end
  std::string follow;
  std::string color = "auto";
  std::string break_at;
  std::string disks;
  bool verify = false;
  bool quiet = false;
  bool json = false;
};

struct Replayed : Played {
  std::size_t unmatched = 0;  // choices of the tape that the run never came to
  bool stopped = false;       // --until or --break ended the run
  std::string met;            // the event of --break; empty: it never came
  std::uint64_t lines = 0;    // of the log that were printed
  std::size_t disks = 0;                       // that were written
  std::vector<properties::PendingWait> waits;  // at the event of --break
};

EventLogOptions log_options(const ReplayOptions& options) {
  EventLogOptions log;
  const commands::Period period(options.from, options.until);
  log.from = period.from;
  log.until = period.until;
  log.json = options.json;
  log.colour = terminal::wants_colour(options.color);
  log.followed = options.follow;
  return log;
}

Replayed run_recipe(const RunOptions& run, const EventLogOptions& what,
                    const ReplayOptions& options, const std::optional<BreakAt>& break_at) {
  EventLog log(what);
  properties::Watcher* const listener = options.quiet ? nullptr : &log;
  Replayed result;
  std::optional<Breakpoint> breakpoint;
  const auto keep_disks = [&](properties::Universe& universe) {
    if (result.disks == 0 && !options.disks.empty()) {
      result.disks = write_disks(universe.hosts(), options.disks);
    }
  };
  Playing how;
  how.shown_as = run.json || !options.quiet ? nullptr : "";
  how.before = [&](properties::Universe& universe) {
    if (break_at) {
      breakpoint.emplace(*break_at, listener, [&] {
        result.waits = universe.waits();
        keep_disks(universe);
      });
    }
    if (breakpoint || listener != nullptr) {
      universe.watch(breakpoint ? *breakpoint : *listener);
    }
  };
  how.go_on = [&](properties::Universe&, const properties::Progress& progress) {
    result.stopped = progress.now >= what.until || (breakpoint && breakpoint->stopped());
    return !result.stopped;
  };
  how.after = [&](properties::Universe& universe) {
    keep_disks(universe);
    result.unmatched = universe.unmatched();
  };
  static_cast<Played&>(result) = play(run.recipe(run.seed), how);
  result.lines = log.lines();
  result.met = breakpoint ? breakpoint->met() : "";
  return result;
}

std::string recorded(const traces::Verdict& verdict) {
  std::string text(traces::to_string(verdict.outcome));
  if (!verdict.message.empty()) {
    const std::string at = fmt::format(" at {:.3f} s: ", traces::seconds(verdict.at_us));
    text += (verdict.property.empty() ? "" : " " + verdict.property) + at + verdict.message;
  }
  return text;
}

std::string tape_note(std::size_t given, std::size_t unmatched) {
  return fmt::format("{} choices given, {} of them ({} %) never came up", given, unmatched,
                     unmatched * 100 / given);
}

std::string break_note(const ReplayOptions& options, const Replayed& replayed) {
  if (replayed.met.empty()) {
    return options.break_at + " never came";
  }
  return replayed.met + "; under a debugger the program stops there: gdb --args " +
         options.program + " replay " + options.file + " --break " + options.break_at;
}

// What the followed host waits for at the event of --break, or else all hosts.
std::string waits_note(const ReplayOptions& options, const Replayed& replayed) {
  constexpr std::size_t kMost = 40;
  const bool follows_host =
      std::ranges::find(replayed.host_names, options.follow) != replayed.host_names.end();
  return "Waiting then\n" +
         waits_text(replayed.waits,
                    follows_host ? std::set{options.follow} : std::set<std::string>(), kMost);
}

// Adds a line to the report. Replaces control characters, because the text may come from the file
// and must not steer the terminal.
void add_note(RunFigures& figures, const char* label, const std::string& text) {
  figures.notes.push_back(terminal::harmless(fmt::format("{:15}{}", label, text)));
}

void print_end_json(const RunOptions& run, const Replayed& replayed,
                    const traces::Comparison* compared) {
  faults::Json json = {{"type", "end"},
                       {"at_us", traces::microseconds(replayed.report.end)},
                       {"verdict", traces::to_json(verdict_of(replayed.report))},
                       {"tape", run.tape.size()},
                       {"tape_unmatched", replayed.unmatched}};
  if (compared != nullptr) {
    json["same"] = compared->same;
    json["comparison"] = compared->text;
  }
  print_line(json);
}

int run_replay(const ReplayOptions& options) {
  const EventLogOptions what = log_options(options);
  std::optional<BreakAt> break_at;
  if (!options.break_at.empty()) {
    break_at = parse_break(options.break_at);
  }
  if (!options.disks.empty()) {
    check_folder_for_disks(options.disks);
  }
  const traces::Trace trace = traces::read_trace_file(options.file, read_scenario);
  RunOptions run = recipe_of(trace, options.file, options.program);
  run.json = options.json;
  if (!options.json) {
    print_header(run);
  }
  const terminal::ProgressLine clock(true);
  const Replayed replayed = run_recipe(run, what, options, break_at);
  if (!options.follow.empty() && !options.quiet && replayed.lines == 0) {
    throw faults::InputError("--follow: nothing in this run is about \"" + options.follow + "\"" +
                             faults::did_you_mean(options.follow, replayed.host_names));
  }
  RunFigures figures;
  figures.wall_s = clock.elapsed_s();
  if (!trace.note.empty()) {
    add_note(figures, "Note", trace.note);
  }
  if (const std::string command = demo_of(trace); !command.empty()) {
    add_note(figures, "See it fail",
             command + "   (in a checkout; this program is without the bug)");
  }
  add_note(figures, "Recorded", recorded(trace.verdict));
  if (!run.tape.empty()) {
    add_note(figures, "Tape", tape_note(run.tape.size(), replayed.unmatched));
  }
  if (!options.break_at.empty()) {
    add_note(figures, "Break", break_note(options, replayed));
  }
  if (!options.disks.empty()) {
    add_note(figures, "Disks",
             std::to_string(replayed.disks) + " hosts in " + options.disks +
                 ", for instance: sqlite3 " + options.disks + "/ledger-1/books.db");
  }
  std::optional<traces::Comparison> compared = compare(trace, replayed.report);
  compared->text += compared->same ? "" : origin_of(trace);
  if (options.verify) {
    add_note(figures, "Verify", (compared->same ? "" : "DIFFERENT: ") + compared->text);
  } else if (!compared->same) {
    add_note(figures, "Another run", "than the one that was recorded: " + compared->text);
  }
  if (!options.verify) {
    compared.reset();  // it decides neither the exit code nor the JSON
  }
  if (options.json) {
    print_end_json(run, replayed, compared ? &*compared : nullptr);
  } else {
    traces::say("{}", options.quiet ? "" : "\n");
    print_report(run, replayed.report, figures);
    if (!replayed.waits.empty()) {
      traces::say("\n{}", waits_note(options, replayed));
    }
    if (!replayed.stopped && replayed.report.whole &&
        replayed.report.verdict != properties::Verdict::holds) {
      traces::say("\n{}", explained(*lottery_system(options.program), options.file));
    }
  }
  if (compared && !compared->same) {
    return kNonDeterminism;
  }
  const int code = exit_code(replayed.report.verdict);
  return code == kInterrupted && replayed.stopped ? static_cast<int>(kHolds) : code;
}

}  // namespace

void add_replay(CLI::App& program, const std::string& called_as, Action& action) {
  auto options = std::make_shared<ReplayOptions>();
  options->program = called_as;
  CLI::App* replay = program.add_subcommand(
      "replay",
      "Run a trace again. Print one line per event of the services and per fault, then the "
      "report.\n"
      "The exit code is that of the run; with --verify it is 4 if the run differs from the trace");
  replay->add_option("TRACE", options->file, "A trace, as written by run --save-trace")->required();
  replay->add_flag("--verify", options->verify,
                   "Compare the run with the checkpoints and the verdict of the trace, and print\n"
                   "where they begin to differ");
  replay->add_option("--from", options->from,
                     "Print nothing that happens before this virtual second; default: the start");
  replay->add_option(
      "--until", options->until,
      "Print nothing that happens after this virtual second, and stop the run at the\n"
      "next whole second; default: the end");
  replay->add_option("--follow", options->follow,
                     "Print only what concerns this host, purchase, user or key");
  replay
      ->add_option("--color", options->color,
                   "Colour the output: always, never, or auto, which means on a terminal unless\n"
                   "NO_COLOR is set")
      ->capture_default_str();
  replay->add_option(
      "--break", options->break_at,
      "Stop at one event, given by its number or as HOST:NAME[:N], the N-th event\n"
      "with this name on HOST (* for any host), or at the first \"violation\" of a\n"
      "safety property. Print what every coroutine waits for. Under a debugger, raise\n"
      "SIGTRAP at this event and continue");
  replay->add_option(
      "--disks", options->disks,
      "Write the disks of all hosts into this new folder, as they are at the event of\n"
      "--break or else at the end, for instance for sqlite3");
  replay->add_flag("--quiet", options->quiet, "Print only the report, no events and faults");
  replay->add_flag("--json", options->json,
                   "Print JSON lines: one per event and per fault, and one at the end");
  commands::when_chosen(*replay, action, [options] { return run_replay(*options); });
}

}  // namespace cli
