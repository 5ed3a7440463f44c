// The commands of the debugger that show the state at its cursor.
#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cctype>
#include <cerrno>
#include <csignal>

#include "properties/engine/processes/this_program.h"
#include "properties/engine/trace/writer.h"
#include "system/text/json_text.h"
#include "system/text/text.h"
#include "traces/commands/debug/debugger.h"
#include "traces/commands/temporary_folder.h"
#include "traces/story/recorder.h"

namespace commands::debug {
namespace {

using input::Json;

// A message that never arrives is shown for so long.
constexpr story::Time_us kDoomed_us = 1'000'000;
constexpr std::size_t kRowsShown = 100;

void say_or_none(const std::string& text) { traces::say("{}", text.empty() ? "  none\n" : text); }

void say_rows(const Answer& answer) {
  const auto rows = static_cast<std::size_t>(std::ranges::count(answer.text, '\n'));
  if (answer.is_error || rows <= kRowsShown + 1) {
    traces::say("{}", answer.is_error ? "  " + input::harmless(answer.text) + "\n" : answer.text);
    return;
  }
  std::size_t end = 0;
  for (std::size_t row = 0; row <= kRowsShown; ++row) {
    end = answer.text.find('\n', end) + 1;
  }
  traces::say("{}  and {} more rows\n", answer.text.substr(0, end), rows - kRowsShown - 1);
}

// The database and the query. Errors: input::InputError.
std::pair<std::string, std::string> with_query(const std::string& arguments) {
  auto words = first_word(arguments);
  if (words.second.size() > 1 && words.second.starts_with('"') && words.second.ends_with('"')) {
    words.second = words.second.substr(1, words.second.size() - 2);
  }
  if (words.second.empty() || words.second.starts_with('.')) {
    throw input::InputError("expected HOST[:FILE] QUERY, such as: " + words.first +
                            " SELECT name FROM sqlite_schema");
  }
  return words;
}

// It begins as a statement that SQLite answers with rows.
bool is_query(const std::string& text) {
  std::string word = text.substr(std::min(text.find_first_not_of("\"( "), text.size()));
  word.resize(static_cast<std::size_t>(
      std::ranges::find_if_not(word, [](unsigned char c) { return std::isalpha(c) != 0; }) -
      word.begin()));
  std::ranges::transform(word, word.begin(), [](unsigned char c) { return std::toupper(c); });
  return std::set<std::string>{"SELECT", "WITH", "VALUES", "PRAGMA", "EXPLAIN"}.contains(word) ||
         text.starts_with("/*");
}

// Ctrl-C is for that program. False: it cannot be started.
bool run_in_foreground(std::vector<std::string> command) {
  std::vector<char*> words(command.size() + 1);
  std::ranges::transform(command, words.begin(), [](std::string& word) { return word.data(); });
  std::fflush(nullptr);
  pid_t child = 0;
  if (posix_spawnp(&child, words.front(), nullptr, nullptr, words.data(), environ) != 0) {
    return false;
  }
  const auto before = std::signal(SIGINT, SIG_IGN);
  while (waitpid(child, nullptr, 0) < 0 && errno == EINTR) {
  }
  std::signal(SIGINT, before);
  return true;
}

}  // namespace

void Debugger::hosts(const std::string&) { say_or_none(session().ask(Json::array({"hosts", ""}))); }

void Debugger::tasks(const std::string& host) {
  say_or_none(
      session().ask(Json::array({"tasks", host.empty() ? "" : session().machine_of(host)})));
}

void Debugger::files(const std::string& host) {
  say_or_none(session().ask(Json::array({"files", session().checked_host(host)})));
}

void Debugger::messages(const std::string& host) {
  Session& run = session();
  const story::Story& story = run.run().story;
  const std::string wanted = host.empty() ? "" : run.checked_host(host);
  std::string text;
  for (std::size_t i = 0; i < story.messages.size(); ++i) {
    const story::Message& it = story.messages[i];
    const story::Time_us end_us =
        it.arrived_us == story::kNever ? it.sent_us + kDoomed_us : it.arrived_us;
    if (it.sent_us <= run.now_us() && run.now_us() < end_us &&
        (wanted.empty() || wanted == story.hosts[it.from].name ||
         wanted == story.hosts[it.to].name)) {
      const story::Line line = run.lines().words().line({story::Step::Of::message, i});
      text += input::harmless(fmt::format("  {:11.6f} s  {}  {}, {}", traces::seconds(line.at_us),
                                          line.who, traces::shortened(line.what, 200), line.more)) +
              "\n";
    }
  }
  say_or_none(text);
}

void Debugger::plan(const std::string&) {
  Session& run = session();
  std::string text;
  std::size_t number = 0;
  for (const auto& fault : run.run().trace.plan.faults) {
    const story::Line line =
        run.lines().words().line_of(story::span_of(fault, run.run().story.hosts));
    text +=
        input::harmless(fmt::format("{:4} {:8.3f} s  {}{}{}", ++number, traces::seconds(line.at_us),
                                    line.what, line.more.empty() ? "" : ", ", line.more)) +
        "\n";
  }
  say_or_none(text);
}

void Debugger::sql(const std::string& arguments) {
  const auto [database, text] = with_query(arguments);
  const auto [host, file] = session().database(database);
  const Answer answer = session().query_at_cursor(host, file, text);
  if (answer.is_error) {
    throw input::InputError(answer.text);
  }
  say_rows(answer);
}

// An error such as "no such table" is an answer too, because it may change.
void Debugger::watch(const std::string& arguments) {
  if (const auto [first, rest] = first_word(arguments);
      session().run().story.narration.is_told_by_calls && !is_query(rest)) {
    watch_command(first == "exec" ? rest : arguments);
    return;
  }
  const auto [database, text] = with_query(arguments);
  const auto [host, file] = session().database(database);
  const Answer before = session().query_at_cursor(host, file, text);
  const std::optional<Answer> after = session().go_to_change(host, file, text);
  if (!after && before.is_error) {
    throw input::InputError(before.text);
  }
  traces::say("{}\n", after ? "Before" : "The answer stays the same to the end");
  say_rows(before);
  if (after) {
    traces::say("Now\n");
    say_rows(*after);
    show_cursor();
  }
}

void Debugger::gdb(const std::string& arguments) {
  Session& run = session();
  const std::size_t event = run.passed() == 0 ? 0 : run.lines().last_event(run.passed() - 1);
  if (event == 0) {
    throw input::InputError("expected the cursor at or after an event");
  }
  const TemporaryFolder<input::InputError> folder;
  const std::string file = folder.path() + "/trace.json";
  traces::save(run.run().trace, file, true, "gdb");
  std::vector<std::string> command{"gdb", "-q", "-ex", "run", "-ex", "backtrace 12"};
  for (auto words = first_word(arguments); !words.first.empty(); words = first_word(words.second)) {
    command.push_back(words.first);
  }
  command.insert(command.end(), {"--args", terminal::this_program(), "replay", file, "--quiet",
                                 "--break", std::to_string(event)});
  if (!run_in_foreground(std::move(command))) {
    throw input::InputError("expected the program gdb on the PATH");
  }
}

}  // namespace commands::debug
