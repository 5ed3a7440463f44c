#include "traces/commands/replay.h"

#include <CLI/CLI.hpp>
#include <memory>

#include "properties/engine/processes/interrupt.h"
#include "properties/engine/processes/machine.h"
#include "properties/engine/trace/writer.h"
#include "system/text/json_text.h"
#include "system/text/text.h"
#include "traces/causes/rerun.h"
#include "traces/commands/break_at.h"
#include "traces/commands/disks.h"
#include "traces/commands/fault_words.h"
#include "traces/commands/systems.h"
#include "traces/findings/retry.h"
#include "traces/terminal/paper.h"
#include "traces/terminal/system_words.h"
#include "traces/terminal/words.h"

namespace commands {
namespace {

struct WhatIf {
  std::string file;
  std::vector<std::string> without;
  std::vector<std::string> with;
  std::string save_as;
  bool force = false;

  bool changes() const { return !without.empty() || !with.empty(); }
};

std::string words_of(const WhatIf& what_if) {
  std::string words;
  for (const std::string& fault : what_if.without) {
    words += " --without " + quoted(fault);
  }
  for (const std::string& fault : what_if.with) {
    words += " --with " + quoted(fault);
  }
  return words;
}

// Makes `trace` that of the changed run. Returns lines about the change. Null: a run died.
std::optional<std::string> change(const runs::System& system, const WhatIf& what_if, bool json,
                                  traces::Trace& trace) {
  traces::Trace changed = trace;
  const std::size_t removed = remove_faults(changed, what_if.without, "--without");
  for (const std::string& fault : what_if.with) {
    add_fault(system, changed, fault, "--with");
  }
  const std::optional<Rerun> before = rerun(system, trace);
  const std::optional<Rerun> after = what_if.changes() ? rerun(system, changed) : before;
  if (!after) {
    return std::nullopt;
  }
  trace = after->trace;
  if (!what_if.changes()) {
    return "";
  }
  const std::string events =
      before ? first_difference(before->story, "before", after->story, "now") : "";
  if (json) {
    const faults::Json line{{"type", "change"},
                            {"removed", removed},
                            {"added", what_if.with.size()},
                            {"before", before ? to_json(before->trace.verdict) : faults::Json()},
                            {"events", events}};
    traces::say("{}\n", traces::dumped(line));
  }
  return note_line("Changed",
                   fmt::format("faults removed: {}, added: {}", removed, what_if.with.size())) +
         "\n" + note_line("Before", before ? verdict_text(before->trace.verdict) : "the run died") +
         "\n" + events + note_line("Now", verdict_text(trace.verdict));
}

void add_changes(CLI::App& replay, WhatIf& what_if) {
  replay
      .add_option(
          "--without", what_if.without,
          "Remove a fault: its number in the plan, KIND[:HOST][@SECONDS] for all that\n"
          "match, or all. Print the verdicts before and now, and the first event that differs")
      ->allow_extra_args(false)
      ->excludes("--verify");
  replay
      .add_option("--with", what_if.with,
                  "Add a fault: KIND:HOSTS@SECONDS[+SECONDS][:MEMBER=VALUE]..., such as\n"
                  "crash:app-1@12.5+3 or partition:app-1@10:peers=db-1, or one in JSON")
      ->allow_extra_args(false)
      ->excludes("--verify");
  replay
      .add_option("--save-trace", what_if.save_as,
                  "Write the trace of the whole new run to this file")
      ->excludes("--verify");
  replay.add_flag("--force", what_if.force, "Replace that file if it exists");
}

void add_stops(CLI::App& replay, Shown& shown) {
  replay.add_option("--break", shown.break_at,
                    "Stop at one event, given by its number or as HOST:NAME[:N], the N-th event\n"
                    "with this name on HOST (* for any host), or at the first \"violation\" of a\n"
                    "safety property. Under a debugger, raise SIGTRAP at this event and continue");
  replay.add_option(
      "--disks", shown.disks,
      "Write the disks of all hosts into this new folder, as they are at the event of\n"
      "--break or else at the end, for instance for sqlite3");
  replay.add_flag("--json", shown.json,
                  "Print JSON lines: one per event and per fault, and one at the end");
}

std::string tape_note(std::size_t given, std::size_t unmatched) {
  return fmt::format("{} choices given, {} of them ({} %) never came up", given, unmatched,
                     unmatched * 100 / given);
}

// Makes `trace` the run that is to be shown, and returns lines about it. Null: it was interrupted.
// A trace does not know each file that has run, so this is also for a system that seems unchanged.
std::optional<std::string> retry_after_edit(const runs::System& system, const WhatIf& what_if,
                                            bool json, traces::Trace& trace) {
  const search::Retried now = search::retry(system, trace, terminal::processors());
  if (now.result == search::Retried::Result::interrupted) {
    return std::nullopt;
  }
  if (system.about.project->changes.empty() && now.result == search::Retried::Result::fails &&
      now.why.empty()) {
    return "";
  }
  trace = now.trace;
  if (json) {
    traces::say("{}\n", traces::dumped(
                            {{"type", "retry"}, {"status", now.status()}, {"words", now.words()}}));
  }
  const bool has_moved = now.result == search::Retried::Result::fails && !now.why.empty();
  return note_line("Now", now.words()) +
         (has_moved && what_if.save_as.empty()
              ? "\n" +
                    note_line("", "--save-trace FILE writes this run, for explain, view and debug")
              : "");
}

int run_replay(const Chosen& chosen, const WhatIf& what_if, Shown& shown) {
  const runs::System& system = *chosen.system;
  traces::Trace trace = system.read(what_if.file);
  const std::string& save_as = what_if.save_as;
  const Period checked(shown.from, shown.until);
  if (!shown.break_at.empty()) {
    parse_break(shown.break_at, "--break");
  }
  if (!save_as.empty()) {
    traces::check_can_save(save_as, what_if.force, "--save-trace");
  }
  if (!shown.disks.empty()) {
    check_folder_for_disks(shown.disks);
  }
  std::vector<std::string> notes{note_line("Recorded", verdict_text(trace.verdict))};
  // The run of a trace that has hung would take its whole limit again.
  const std::optional<runs::Project>& project = system.about.project;
  const bool is_worth_a_run = project && (!project->changes.empty() || trace.verdict.whole);
  std::optional<std::string> now = "";
  if (is_worth_a_run && runs::is_failure(trace.verdict) && !what_if.changes() && !shown.verify &&
      shown.break_at.empty()) {
    now = retry_after_edit(system, what_if, shown.json, trace);
  }
  if (!now) {
    return kInterrupted;
  }
  if (!now->empty()) {
    notes.push_back(*now);
  } else if (what_if.changes() || !save_as.empty()) {
    const std::optional<std::string> changed = change(system, what_if, shown.json, trace);
    if (!changed) {
      return not_retold(system, what_if.file);
    }
    notes.front() = changed->empty() ? notes.front() : *changed;
    shown.changes = save_as.empty() ? words_of(what_if) : "";
  }
  if (!save_as.empty()) {
    traces::save(trace, save_as, what_if.force, "--save-trace");
    notes.push_back(note_line("Trace", save_as));
  }
  Replayed replayed = chosen.show(
      system, {.trace = &trace, .file = save_as.empty() ? what_if.file : save_as, .shown = shown});
  if (!trace.note.empty()) {
    notes.insert(notes.begin(), note_line("Note", trace.note));
  }
  if (!trace.tape.empty()) {
    notes.push_back(note_line("Tape", tape_note(trace.tape.size(), replayed.unmatched)));
  }
  replayed.notes.insert(replayed.notes.begin(), notes.begin(), notes.end());
  replayed.compared.text += replayed.compared.same ? "" : origin_of(system.about, trace);
  return conclude(std::move(replayed), shown.verify);
}

}  // namespace

int not_retold(const runs::System& system, const std::string& file) {
  if (terminal::interrupted()) {
    return kInterrupted;
  }
  traces::say(stderr, "{}: {}: the run died\n", system.about.name, file);
  return kAborted;
}

Replayed show_verdict(const runs::System& system, const Showing& showing) {
  const runs::Played played = system.play(
      {.trace = showing.trace == nullptr ? system.draw({.seed = showing.seed}) : *showing.trace});
  const auto report = [verdict = played.trace.verdict](const std::vector<std::string>& notes) {
    traces::say("{}\n{}", note_line("Run", verdict_text(verdict)),
                rows_of(traces::decide(terminal::exit_code(verdict.outcome))));
    for (const std::string& note : notes) {
      traces::say("{}\n", note);
    }
  };
  return {.outcome = played.trace.verdict.outcome, .compared = played.compared, .report = report};
}

int conclude(Replayed replayed, bool verify) {
  const bool same = replayed.compared.same;
  const std::string& text = replayed.compared.text;
  if (verify) {
    replayed.notes.push_back(note_line("Verify", (same ? "" : "DIFFERENT: ") + text));
  } else if (!same) {
    replayed.notes.push_back(note_line("Another run", "than the one that was recorded: " + text));
  }
  replayed.report(replayed.notes);
  const int code = replayed.code.value_or(terminal::exit_code(replayed.outcome));
  if (verify && !same) {
    return kNonDeterminism;
  }
  return code == kInterrupted && replayed.stopped ? int{kHolds} : code;
}

std::vector<std::string> stop_notes(const std::string& program, const std::string& file,
                                    const Shown& shown, const std::string& met, std::size_t disks) {
  std::vector<std::string> notes;
  if (!shown.break_at.empty()) {
    notes.push_back(
        note_line("Break", met.empty() ? shown.break_at + " never came"
                                       : fmt::format("{}; under a debugger the program stops "
                                                     "there: gdb --args {} replay {}{} --break {}",
                                                     met, quoted(program), quoted(file),
                                                     shown.changes, quoted(shown.break_at))));
  }
  if (!shown.disks.empty()) {
    notes.push_back(note_line(
        "Disks", fmt::format("{} host{} in {}", disks, disks == 1 ? "" : "s", shown.disks)));
  }
  return notes;
}

faults::Json end_json(std::int64_t at_us, const traces::Verdict& verdict, std::size_t tape,
                      std::size_t unmatched, const traces::Comparison* compared) {
  faults::Json json = {{"type", "end"},
                       {"at_us", at_us},
                       {"verdict", traces::to_json(verdict)},
                       {"tape", tape},
                       {"tape_unmatched", unmatched}};
  if (compared != nullptr) {
    json["same"] = compared->same;
    json["comparison"] = compared->text;
  }
  return json;
}

void add_shown(CLI::App& command, Shown& shown) {
  command.add_option("--from", shown.from,
                     "Print nothing that happens before this virtual second; default: the start");
  command.add_option("--until", shown.until,
                     "Print nothing that happens after this virtual second; default: the end");
  command.add_option("--follow", shown.follow,
                     "Print only lines with this text, such as the name of a machine");
  command
      .add_option("--color", shown.color,
                  "Colour the output: always, never, or auto, which means on a terminal unless\n"
                  "NO_COLOR is set")
      ->capture_default_str();
  command.add_flag("--quiet", shown.quiet, "Print only the report, no events and faults");
}

void add_call_filters(CLI::App& command, Shown& shown) {
  CLI::Option* const calls = command.add_flag(
      "--calls", shown.calls,
      "Print each request with its answer and up to 120 fields of each body. For a Compose\n"
      "file, replay prints them anyway, with the main fields");
  CLI::Option* const service =
      command
          .add_option(
              "--service", shown.services,
              "Print only the calls and log lines of this service or machine; may be repeated")
          ->allow_extra_args(false);
  CLI::Option* const request = command.add_option(
      "--request", shown.request,
      "Print only the requests with this text, such as 'POST /orders/7', with the calls\n"
      "that were made for them and what was logged meanwhile");
  CLI::Option* const site =
      command.add_option("--site", shown.site,
                         "Print only the calls whose site has this text. A site reads as in\n"
                         "'shop -> db COMMIT, for POST /orders'");
  command.add_flag("--no-calls", shown.no_calls, "Print only log lines, events and faults")
      ->excludes(calls, service, request, site);
}

CLI::Option* add_live(CLI::App& command, Shown& shown) {
  return command.add_flag(
      "--live", shown.live,
      "Also write what machines print to standard error, while the run goes on");
}

CLI::App& replay_command(CLI::App& program, const Choose& choose, Shown& shown, Action& action,
                         const ReplayPath& replay_path) {
  const auto what_if = std::make_shared<WhatIf>();
  CLI::App& replay = *program.add_subcommand(
      "replay",
      "Run a trace again. Print one line per event and per fault, then the report.\n"
      "The exit code is that of the run; with --verify it is 4 if the run differs from the trace");
  replay.add_option("TRACE", what_if->file, "A trace that this program has written")->required();
  replay.add_flag("--verify", shown.verify,
                  "Compare the run with the checkpoints and the verdict of the trace, and print\n"
                  "where they begin to differ");
  add_shown(replay, shown);
  add_stops(replay, shown);
  add_changes(replay, *what_if);
  const auto work = [&shown, &replay, what_if, replay_path](const Chosen& chosen) {
    std::vector<std::string> given;
    for (const CLI::Option* const option : replay.parse_order()) {
      given.push_back(option->get_name());
    }
    const std::optional<int> code = replay_path ? replay_path(what_if->file, given) : std::nullopt;
    return code ? *code : run_replay(chosen, *what_if, shown);
  };
  when_chosen(replay, action, [=] { return choose({.traces = {what_if->file}}); }, work);
  return replay;
}

}  // namespace commands
