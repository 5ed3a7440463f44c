#include "traces/commands/debug/debugger.h"

#include <algorithm>
#include <filesystem>

#include "faults/nearest.h"
#include "properties/engine/trace/writer.h"
#include "system/text/text.h"
#include "traces/commands/explain.h"
#include "traces/commands/fault_words.h"
#include "traces/terminal/difference.h"

namespace commands::debug {
namespace {

void require_failure(const traces::Trace& trace) {
  if (trace.verdict.outcome == traces::Outcome::holds) {
    throw faults::InputError("expected a run that fails, and this one holds");
  }
}

}  // namespace

std::pair<std::string, std::string> first_word(const std::string& text) {
  constexpr const char* kSpace = " \t\r";
  const std::size_t begin = std::min(text.find_first_not_of(kSpace), text.size());
  const std::size_t end = std::min(text.find_first_of(kSpace, begin), text.size());
  const std::size_t rest = text.find_first_not_of(kSpace, end);
  return {
      text.substr(begin, end - begin),
      rest == std::string::npos ? "" : text.substr(rest, text.find_last_not_of(kSpace) + 1 - rest)};
}

const std::vector<Debugger::Command>& Debugger::commands() {
  static const std::vector<Command> kCommands{
      {"go", "WHERE",
       "to SECONDS, #EVENT, HOST:NAME[:N] (a line's [NAME]), violation, start or end",
       &Debugger::go},
      {"step", "[N] [TEXT]", "forwards by N lines, or by N with TEXT; also fault, or call [TEXT]",
       &Debugger::step},
      {"back", "[N] [TEXT]", "the same backwards", &Debugger::back},
      {"list", "[N]", "the N lines on each side of the cursor", &Debugger::list},
      {"hosts", "", "which hosts run, and their clocks", &Debugger::hosts},
      {"messages", "[HOST]", "the messages in flight; one that never arrives, for a second",
       &Debugger::messages},
      {"tasks", "[HOST]", "what tasks wait for, or where a guest's threads stand",
       &Debugger::tasks},
      {"files", "HOST", "the files on its disk, and what is not synced", &Debugger::files},
      {"sql", "HOST[:FILE] QUERY", "ask an SQLite database as it is on the disk now",
       &Debugger::sql},
      {"exec", "SERVICE COMMAND", "run psql, cat or sh there now, in a branch that is thrown away",
       &Debugger::exec},
      {"watch", "HOST[:FILE] QUERY", "go to where the answer first changes; or SERVICE COMMAND",
       &Debugger::watch},
      {"faults", "", "the plan, with numbers", &Debugger::plan},
      {"remove", "[FAULT]", "N, KIND[:HOST][@SECONDS], all, or the fault at the cursor",
       &Debugger::remove},
      {"add", "FAULT", "KIND:HOSTS[@SECONDS][+SECONDS][:MEMBER=VALUE]...; by default now",
       &Debugger::add},
      {"shrink", "[BUDGET]", "remove the faults that the failure does not need", &Debugger::shrink},
      {"why", "", "explain the failure", &Debugger::why},
      {"gdb", "[OPTION...]", "open gdb at the last event up to the cursor", &Debugger::gdb},
      {"save", "FILE", "write the trace of this run to a new file", &Debugger::save},
      {"load", "FILE", "debug another trace", &Debugger::load},
      {"help", "[COMMAND]", "this list; a command may be shortened", &Debugger::help},
      {"quit", "", "end the debugger", &Debugger::quit},
  };
  return kCommands;
}

// Of the commands that begin alike, the first is meant.
void Debugger::execute(const std::string& line) {
  if (!attached_to_.empty()) {
    talk_to_command(faults::Json::array({"input", attached_to_, line + "\n"}));
    return;
  }
  const auto [name, arguments] = first_word(line);
  if (name.empty() || name.starts_with('#')) {
    return;
  }
  std::vector<std::string> names;
  for (const Command& command : commands()) {
    const std::string_view wanted = command.arguments;
    if (!std::string_view(names.emplace_back(command.name)).starts_with(name)) {
      continue;
    }
    try {
      if (arguments.empty() ? !wanted.empty() && !wanted.starts_with('[') : wanted.empty()) {
        throw faults::InputError(wanted.empty()
                                     ? "expected nothing after it"
                                     : fmt::format("expected {}: {}", wanted, command.help));
      }
      (this->*command.act)(arguments);
      return;
    } catch (const faults::InputError& error) {
      const std::string prefix = names.back() + ": ";
      const std::string text = error.what();
      throw faults::InputError(text.starts_with(prefix) ? text : prefix + text);
    }
  }
  throw faults::InputError("there is no command \"" + name + "\" (see help)" +
                           faults::did_you_mean(name, names));
}

Session& Debugger::session() {
  if (!session_) {
    throw faults::InputError("there is no trace; expected load FILE first");
  }
  return *session_;
}

void Debugger::load(const std::string& file) {
  const traces::Trace trace = system_.read(file);
  session_ = std::make_unique<Session>(system_, trace);
  const Rerun& run = session_->run();
  traces::say("{}",
              terminal::row("Trace", input::harmless(fmt::format(
                                         "{}: {}seed {}; faults: {}, events: {}", file,
                                         run.story.recipe.is_branch ? "branch of " : "", trace.seed,
                                         trace.plan.faults.size(), run.story.events.size()))));
  if (!run.warning.empty()) {
    traces::say("{}",
                terminal::row("Another run", "than the one that was recorded: " + run.warning));
  }
  show_verdict();
}

void Debugger::show_verdict() {
  traces::say(
      "{}", terminal::row("Verdict", input::harmless(verdict_text(session().run().trace.verdict))));
}

void Debugger::change_to(const traces::Trace& recipe) {
  auto changed = std::make_unique<Session>(system_, recipe);
  changed->go_to_time(session().now_us());
  traces::say("{}", first_difference(session().run().story, "before", changed->run().story, "now"));
  session_ = std::move(changed);
  show_verdict();
}

void Debugger::remove(const std::string& fault) {
  traces::Trace recipe = session().run().trace;
  std::string named = fault;
  if (named.empty()) {
    const std::size_t passed = session().passed();
    const story::Span* const span = passed == 0 ? nullptr : session().lines().fault_of(passed - 1);
    if (span == nullptr || span->number == 0) {
      throw faults::InputError("expected FAULT, or the cursor on a fault");
    }
    named = std::to_string(span->number);
  }
  remove_faults(recipe, {named}, "remove");
  change_to(recipe);
}

void Debugger::add(const std::string& fault) {
  traces::Trace recipe = session().run().trace;
  add_fault(system_, recipe, fault, "add", session().now_us() / 1000 + 1);
  change_to(recipe);
}

void Debugger::shrink(const std::string& budget) {
  const traces::Trace& trace = session().run().trace;
  require_failure(trace);
  Search search = search_of(budget.empty() ? "faults" : budget, "shrink");
  search.is_for_faults = true;
  const std::optional<Small> small = make_small(system_, trace, search);
  if (!small) {
    throw faults::InputError("the run was interrupted, or did not fail again");
  }
  traces::say("{}", terminal::row("Faults",
                                  fmt::format("{} of {} {}", small->trace.plan.faults.size(),
                                              trace.plan.faults.size(),
                                              small->without ? "needed" : "left when it stopped")));
  change_to(small->trace);
}

void Debugger::why(const std::string&) {
  const traces::Trace& trace = session().run().trace;
  require_failure(trace);
  traces::say("{}", explained(system_, trace, ""));
}

void Debugger::save(const std::string& file) {
  if (std::error_code error; std::filesystem::exists(file, error)) {
    throw faults::InputError("expected a new file, and " + file + " exists");
  }
  traces::save(session().run().trace, file, false, "save");
  traces::say("{}", terminal::row("Trace", file));
}

void Debugger::help(const std::string& name) {
  const bool is_known = std::ranges::count(commands(), name, &Command::name) > 0;
  for (const Command& command : commands()) {
    if (is_known && name != command.name) {
      continue;
    }
    traces::say("  {:24} {}\n", fmt::format("{} {}", command.name, command.arguments),
                command.help);
  }
}

}  // namespace commands::debug
