// The lottery's part of `replay`: its log of events, breakpoints, disks and report.
#include <algorithm>
#include <cstdio>
#include <memory>
#include <optional>

#include "faults/nearest.h"
#include "traces/commands/run/listing.h"
#include "traces/terminal/system_words.h"
#include "traces/lottery/commands/breakpoint.h"
#include "traces/lottery/commands/commands.h"
#include "traces/commands/disks.h"
#include "traces/lottery/commands/event_log.h"
#include "traces/lottery/exit_code.h"
#include "traces/lottery/planted.h"
#include "traces/lottery/report.h"
#include "traces/lottery/run_options.h"
#include "traces/lottery/trace_of.h"
#include "traces/lottery/waits.h"
#include "traces/commands/explain.h"
#include "traces/commands/replay.h"
#include "traces/causes/rerun.h"
#include "traces/terminal/colour.h"
#include "properties/engine/processes/interrupt.h"
#include "traces/terminal/paper.h"
#include "traces/terminal/progress.h"
#include "system/text/text.h"
#include "properties/engine/trace/writer.h"

namespace cli {
namespace {

struct ReplayOptions : commands::Shown {
  std::string file;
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
                    const ReplayOptions& options,
                    const std::optional<commands::BreakAt>& break_at) {
  EventLog log(what);
  properties::Watcher* const listener = options.quiet ? nullptr : &log;
  Replayed result;
  std::optional<Breakpoint> breakpoint;
  const auto keep_disks = [&](properties::Universe& universe) {
    if (result.disks == 0 && !options.disks.empty()) {
      result.disks = commands::write_disks(universe.hosts(), options.disks);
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

// What the followed host waits for at the event of --break, or else all hosts.
std::string waits_note(const ReplayOptions& options, const Replayed& replayed) {
  constexpr std::size_t kMost = 40;
  const bool follows_host =
      std::ranges::find(replayed.host_names, options.follow) != replayed.host_names.end();
  return "Waiting then\n" +
         waits_text(replayed.waits,
                    follows_host ? std::set{options.follow} : std::set<std::string>(), kMost);
}

commands::Replayed replay(const runs::System& system, const ReplayOptions& options,
                          const traces::Trace& trace) {
  const EventLogOptions what = log_options(options);
  std::optional<commands::BreakAt> break_at;
  if (!options.break_at.empty()) {
    break_at = commands::parse_break(options.break_at, "--break");
  }
  RunOptions run = recipe_of(trace, options.file, system.about.program);
  run.json = options.json;
  run.trace_changes = options.changes;
  if (!options.json) {
    print_header(run);
  }
  const terminal::ProgressLine clock(true);
  const Replayed replayed = run_recipe(run, what, options, break_at);
  if (!options.follow.empty() && !options.quiet && replayed.lines == 0) {
    throw faults::InputError("--follow: nothing in this run is about \"" + options.follow + "\"" +
                             faults::did_you_mean(options.follow, replayed.host_names));
  }
  commands::Replayed result{outcome_of(replayed.report.verdict), compare(trace, replayed.report),
                            {}, {}, replayed.stopped, replayed.unmatched};
  result.notes = commands::stop_notes(system.about.program, options.file, options, replayed.met,
                                      replayed.disks);
  if (!options.disks.empty()) {
    result.notes.back() +=
        input::harmless(", for instance: sqlite3 " + options.disks + "/ledger-1/books.db");
  }
  if (const std::string command = demo_of(trace); !command.empty()) {
    const std::string text = command + "   (in a checkout; this program is without the bug)";
    result.notes.insert(result.notes.begin(), commands::note_line("See it fail", text));
  }
  traces::Comparison compared = result.compared;
  compared.text += compared.same ? "" : commands::origin_of(system.about, trace);
  result.report = [=, &system, wall_s = clock.elapsed_s()](const std::vector<std::string>& notes) {
    if (options.json) {
      print_line(commands::end_json(traces::microseconds(replayed.report.end),
                                    verdict_of(replayed.report), run.tape.size(),
                                    replayed.unmatched, options.verify ? &compared : nullptr));
      return;
    }
    RunFigures figures;
    figures.wall_s = wall_s;
    figures.notes = notes;
    figures.is_stopped = replayed.stopped;
    traces::say("{}", options.quiet ? "" : "\n");
    print_report(run, replayed.report, figures);
    if (!replayed.waits.empty()) {
      traces::say("\n{}", waits_note(options, replayed));
    }
    if (!replayed.stopped && replayed.report.whole &&
        replayed.report.verdict != properties::Verdict::holds) {
      const traces::Trace made = trace_of(run.recipe(run.seed), replayed.report);
      traces::say("\n{}", commands::explained(system, made, options.changes.empty() ? options.file : ""));
    }
  };
  return result;
}

}  // namespace

commands::Replayed show_replay(const runs::System& system, const commands::Showing& showing) {
  ReplayOptions options{showing.shown, showing.file};
  if (!options.quiet && (options.calls || options.filters_calls())) {
    const auto list = [&](const story::Retold& run) {
      return commands::listing_of(run.story, options, run.story.end_us);
    };
    traces::say("{}", commands::tell(system, {.trace = *showing.trace}, options.file, list).value_or(""));
    options.quiet = true;
  }
  return replay(system, options, *showing.trace);
}

}  // namespace cli
