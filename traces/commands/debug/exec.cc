// The commands of the debugger that run a program in a guest.
#include <algorithm>

#include "properties/engine/processes/interrupt.h"
#include "system/input/options.h"
#include "system/text/text.h"
#include "traces/commands/debug/debugger.h"
#include "traces/commands/debug/guest_command.h"
#include "traces/story/call_rows.h"

namespace commands::debug {
namespace {

// The machine and the command. Errors: faults::InputError.
std::pair<std::string, std::string> with_command(const Session& session,
                                                 const std::string& arguments) {
  const auto [service, command] = first_word(arguments);
  if (command.empty()) {
    throw faults::InputError("expected SERVICE COMMAND, such as: " + service + " ls /");
  }
  return {session.machine_of(service), command};
}

void say_result(const CommandResult& result) {
  traces::say("{}", result.output);
  if (!result.error.empty()) {
    traces::say("  {}\n", input::harmless(result.error));
  } else if (result.code.value_or(0) != 0) {
    traces::say("  exit code {}\n", result.code.value_or(0));
  }
}

class CommandWatch {
 public:
  CommandWatch(Session& session, const std::string& arguments)
      : session_(session), words_(with_command(session, arguments)) {}

  CommandResult at_cursor() {
    if (terminal::interrupted()) {
      throw faults::InputError("interrupted");
    }
    session_.begin_branch();
    const std::string answer =
        session_.ask_branch(faults::Json::array({"exec", words_.first, words_.second, false}));
    session_.end_branch();
    return command_result(answer);
  }

  // Moves the cursor there. Null: it stays the same to the end. While the command cannot run, for
  // instance because the machine is down, nothing counts as a change.
  std::optional<CommandResult> go_to_change(const CommandResult& before) {
    const auto result_at = [&](story::Time_us at_us) -> std::optional<CommandResult> {
      session_.go_to_time(at_us);
      CommandResult now = at_cursor();
      return now == before || !now.error.empty() ? std::nullopt : std::optional(std::move(now));
    };
    story::Time_us same_us = session_.now_us();
    for (story::Time_us other_us : moments()) {
      std::optional<CommandResult> now = result_at(other_us);
      if (!now) {
        same_us = other_us;
        continue;
      }
      // Mostly the line there has made the change, and one further try shows that.
      constexpr story::Time_us kOfOneCall_us = 10'000;
      constexpr story::Time_us kPrecision_us = 1000;
      for (story::Time_us at_us = other_us - kOfOneCall_us; at_us > same_us;) {
        std::optional<CommandResult> earlier = result_at(at_us);
        if (!earlier && at_us == other_us - kOfOneCall_us) {
          break;
        }
        (earlier ? other_us : same_us) = at_us;
        now = earlier ? std::move(earlier) : std::move(now);
        at_us = other_us - same_us > kPrecision_us ? (same_us + other_us) / 2 : same_us;
      }
      session_.go_to_time(other_us);
      return now;
    }
    return std::nullopt;
  }

 private:
  // A database changes through its own calls, and a read or a request on its way changes nothing.
  std::set<story::Time_us> moments() const {
    const Rerun& run = session_.run();
    const auto is_to_machine = [&](const story::CallRow& call) {
      return run.story.hosts[call.callee].name == words_.first;
    };
    const bool is_database = std::ranges::any_of(*run.calls, [&](const story::CallRow& call) {
      return is_to_machine(call) && call.is_to_database();
    });
    const Lines& lines = session_.lines();
    std::set<story::Time_us> found{run.story.end_us};
    for (std::size_t line = session_.passed(); line < lines.size(); ++line) {
      const story::CallRow* const call = lines.call_of(line);
      if (call == nullptr || (lines.is_answer(line) && (is_to_machine(*call) || !is_database) &&
                              (call->access != story::CallRow::Access::read || call->is_http()))) {
        found.insert(lines.time_of(line));
      }
    }
    return found;
  }

  Session& session_;
  const std::pair<std::string, std::string> words_;
};

}  // namespace

void Debugger::exec(const std::string& arguments) {
  const auto [machine, command] = with_command(session(), arguments);
  session().begin_branch();
  talk_to_command(faults::Json::array({"exec", machine, command, true}));
}

void Debugger::detach() { talk_to_command(faults::Json::array({"input", attached_to_, nullptr})); }

void Debugger::talk_to_command(const faults::Json& question) {
  attached_to_.clear();
  const CommandResult result = command_result(session().ask_branch(question));
  if (!result.code && result.error.empty()) {
    attached_to_ = question.at(1);
  } else {
    session().end_branch();
  }
  if (!result.error.empty()) {
    traces::say("{}", result.output);
    throw faults::InputError(result.error);
  }
  say_result(result);
}

void Debugger::watch_command(const std::string& arguments) {
  Session& run = session();
  CommandWatch watch(run, arguments);
  const CommandResult before = watch.at_cursor();
  const auto stay = [&run, passed = run.passed(), now_us = run.now_us()] {
    run.go_to_line(passed);
    if (run.now_us() != now_us) {
      run.go_to_time(now_us);
    }
  };
  std::optional<CommandResult> after;
  try {
    after = watch.go_to_change(before);
  } catch (const faults::InputError&) {
    stay();
    throw;
  }
  traces::say("{}\n", after                          ? "Before"
                      : before.code.value_or(0) != 0 ? "It fails in the same way to the end"
                                                     : "The output stays the same to the end");
  say_result(before);
  if (!after) {
    stay();
    return;
  }
  traces::say("Now\n");
  say_result(*after);
  show_cursor();
}

}  // namespace commands::debug
