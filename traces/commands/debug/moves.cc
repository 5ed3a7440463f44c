// The commands of the debugger that move its cursor.
#include <algorithm>

#include "system/text/text.h"
#include "traces/commands/break_at.h"
#include "traces/commands/debug/debugger.h"
#include "traces/terminal/words.h"

namespace commands::debug {
namespace {

// The line that `replay --break` would stop at.
std::size_t line_of(Session& session, const BreakAt& wanted, const std::string& text) {
  const story::Story& story = session.run().story;
  if (!wanted.host.empty()) {
    session.checked_host(wanted.host);
  }
  Break counted(wanted);
  Lines& lines = session.lines();
  for (std::size_t line = 0; line < lines.size(); ++line) {
    const story::Event* const event = lines.event_of(line);
    if (event != nullptr ? counted.is_event({}, story.hosts[event->host].name, event->name)
                         : lines.is_violation(line) && counted.is_violation({})) {
      return line;
    }
  }
  throw faults::InputError(
      wanted.violation
          ? "the run has no violation"
          : fmt::format("{} is not among the {} events of the run", text, story.events.size()));
}

bool is_wanted(Session& session, std::size_t line, const std::string& text) {
  Lines& lines = session.lines();
  if (const auto [kind, rest] = first_word(text);
      kind == "call" && session.run().story.narration.is_told_by_calls) {
    return lines.call_of(line) != nullptr && (rest.empty() || lines.has(line, rest));
  }
  return text == "fault" ? lines.fault_of(line) != nullptr : lines.has(line, text);
}

}  // namespace

void Debugger::show_cursor() {
  Session& run = session();
  const bool is_on_line = run.passed() > 0 && run.lines().time_of(run.passed() - 1) == run.now_us();
  if (run.passed() > 0) {
    traces::say("{}", run.lines().text_of(run.passed() - 1, is_on_line));
  }
  if (!is_on_line) {
    traces::say("> {:11.6f} s{}\n", traces::seconds(run.now_us()),
                run.passed() == 0 ? "  the start" : "");
  }
}

void Debugger::go(const std::string& target) {
  Session& run = session();
  if (target == "start") {
    run.go_to_line(0);
  } else if (target == "end") {
    run.go_to_time(run.run().story.end_us);
  } else if (target == "violation" || target.starts_with('#') ||
             target.find(':') != std::string::npos) {
    const BreakAt wanted = parse_break(target, "go");
    run.go_to_line(line_of(run, wanted, target) + 1);
  } else if (target.find_first_not_of("0123456789.s ") == std::string::npos) {
    const simnet::Time at = virtual_time(target.substr(0, target.find_last_not_of("s ") + 1), "go");
    const auto at_us = std::chrono::round<std::chrono::microseconds>(at.time_since_epoch()).count();
    if (at_us > run.run().story.end_us) {
      throw faults::InputError(
          fmt::format("expected a time up to the end of the run at {} s, got {}",
                      traces::seconds(run.run().story.end_us), target));
    }
    run.go_to_time(at_us);
  } else {
    throw faults::InputError(
        "expected SECONDS, #EVENT, HOST:NAME[:N], violation, start or end, got \"" + target + "\"");
  }
  show_cursor();
}

// Without a text it stops at either end. The text "fault" means faults, and not lines with the
// word; "call" means requests and answers, and may have a text behind it.
void Debugger::move(const std::string& arguments, bool forwards) {
  Session& run = session();
  Lines& lines = run.lines();
  const auto [first, rest] = first_word(arguments);
  std::uint64_t count = 1;
  const bool is_counted = input::parse_number(first, count);
  const std::string& text = is_counted ? rest : arguments;
  count = is_counted ? count : 1;
  std::size_t passed = run.passed();
  if (!forwards && passed > 0 && lines.time_of(passed - 1) < run.now_us()) {
    ++passed;  // the line behind the cursor is the first step
  }
  while (count > 0 && (forwards ? passed < lines.size() : passed > 0)) {
    forwards ? ++passed : --passed;
    const bool fits = text.empty() || (passed > 0 && is_wanted(run, passed - 1, text));
    count -= fits ? 1 : 0;
  }
  if (count > 0 && !text.empty()) {
    throw faults::InputError(fmt::format("too few lines {} the cursor have \"{}\"",
                                         forwards ? "after" : "before", text));
  }
  run.go_to_line(std::min(passed, lines.size()));
  show_cursor();
  traces::say("{}", count > 0 && forwards ? "  That is the last line.\n" : "");
}

void Debugger::list(const std::string& count) {
  Session& run = session();
  const std::size_t around = count.empty() ? 5 : natural(count, "list", 0, 1'000'000);
  const std::size_t end = std::min(run.lines().size(), run.passed() + around);
  for (std::size_t line = run.passed() - std::min(run.passed(), around + 1); line < end; ++line) {
    traces::say("{}", run.lines().text_of(line, line + 1 == run.passed()));
  }
}

}  // namespace commands::debug
