#include "traces/commands/replay.h"

#include <memory>

#include "traces/commands/system.h"
#include "traces/commands/words.h"
#include "traces/terminal/paper.h"
#include "traces/text.h"

namespace commands {
namespace {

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

}  // namespace

std::string note_line(const char* label, const std::string& text) {
  return terminal::harmless(fmt::format("{:15}{}", label, text));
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
  const int code = terminal::exit_code(replayed.outcome);
  if (verify && !same) {
    return kNonDeterminism;
  }
  return code == kInterrupted && replayed.stopped ? int{kHolds} : code;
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

CLI::App& add_replay(CLI::App& program, const System& system, Shown& shown, Action& action,
                     std::function<Replayed(const traces::Trace&, const std::string& file)> run) {
  const auto file = std::make_shared<std::string>();
  CLI::App& replay = *program.add_subcommand(
      "replay",
      "Run a trace again. Print one line per event and per fault, then the report.\n"
      "The exit code is that of the run; with --verify it is 4 if the run differs from the trace");
  replay.add_option("TRACE", *file, "A trace that this program has written")->required();
  replay.add_flag("--verify", shown.verify,
                  "Compare the run with the checkpoints and the verdict of the trace, and print\n"
                  "where they begin to differ");
  add_shown(replay, shown);
  when_chosen(replay, action, [&system, &shown, file, run = std::move(run)] {
    const traces::Trace trace = system.read(*file);
    Replayed replayed = run(trace, *file);
    std::vector<std::string> notes{note_line("Recorded", recorded(trace.verdict))};
    if (!trace.note.empty()) {
      notes.insert(notes.begin(), note_line("Note", trace.note));
    }
    if (!trace.tape.empty()) {
      notes.push_back(note_line("Tape", tape_note(trace.tape.size(), replayed.unmatched)));
    }
    replayed.notes.insert(replayed.notes.begin(), notes.begin(), notes.end());
    replayed.compared.text += replayed.compared.same ? "" : system.origin_of(trace);
    return conclude(std::move(replayed), shown.verify);
  });
  return replay;
}

}  // namespace commands
