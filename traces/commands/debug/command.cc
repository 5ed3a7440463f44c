// `debug` reads commands from its options, a file or a person, and gives them to the debugger.
#include <dlfcn.h>
#include <unistd.h>
#include <CLI/CLI.hpp>

#include <cstdlib>
#include <iostream>
#include <sstream>

#include "properties/engine/processes/interrupt.h"
#include "system/text/text.h"
#include "traces/commands/debug/debugger.h"
#include "traces/commands/systems.h"

namespace commands {
namespace {

constexpr const char* kPrompt = "(debug) ";
constexpr std::size_t kScriptMax_bytes = 1 << 20;

struct DebugOptions {
  std::string file;
  std::vector<std::string> commands;
  std::string script;
};

// libedit is loaded only here, so that programs which link this library do not need it. Without it,
// the terminal's own editing remains. Null: the input has ended.
std::optional<std::string> typed_line(const std::string& prompt) {
  static void* const kLibrary = dlopen("libedit.so.2", RTLD_NOW);
  if (kLibrary == nullptr) {
    traces::say("{}", prompt);
    std::fflush(stdout);
    std::string line;
    return std::getline(std::cin, line) ? std::optional(line) : std::nullopt;
  }
  char* const read =
      reinterpret_cast<char* (*)(const char*)>(dlsym(kLibrary, "readline"))(prompt.c_str());
  if (read == nullptr) {
    return std::nullopt;
  }
  const std::string line = read;
  std::free(read);
  if (!line.empty()) {
    reinterpret_cast<int (*)(const char*)>(dlsym(kLibrary, "add_history"))(line.c_str());
  }
  return line;
}

class Console {
 public:
  explicit Console(const runs::System& system) : debugger_(system) {}

  bool has_erred() const { return has_erred_; }

  void load(const std::string& file) {
    attempt("", [&] { debugger_.load(file); });
  }

  // Each command is printed before its result. `place`: where it stands, for its error.
  void echo(const std::string& command, const std::string& place) {
    const auto [name, arguments] = debug::first_word(command);
    if (!name.empty() && !debugger_.is_over()) {
      traces::say("{}{}{}{}\n", prompt(), input::harmless(name), arguments.empty() ? "" : " ",
                  input::harmless(arguments));
      attempt(place, [&] { debugger_.execute(command); });
    }
  }

  void read(std::istream& in, const std::string& name) {
    std::string line;
    for (std::size_t number = 1; !debugger_.is_over() && std::getline(in, line); ++number) {
      const std::size_t mark_bytes = number == 1 && line.starts_with("\xEF\xBB\xBF") ? 3 : 0;
      echo(line.substr(mark_bytes), fmt::format("{}:{}: ", name, number));
    }
  }

  void converse() {
    traces::say("Type help for the commands.\n");
    while (!debugger_.is_over()) {
      terminal::catch_next_ctrl_c();
      const std::optional<std::string> line = typed_line(prompt());
      if (!line && !debugger_.attached_to().empty()) {
        traces::say("\n");
        end_input();
        continue;
      }
      if (!line && !terminal::interrupted()) {
        return;
      }
      terminal::catch_next_ctrl_c();
      traces::say("{}", line ? "" : "\n");
      attempt("", [&] { debugger_.execute(line.value_or("")); });
    }
  }

  // Of a command of `exec`, if one still waits for it.
  void end_input() {
    if (!debugger_.attached_to().empty()) {
      attempt("", [&] { debugger_.detach(); });
    }
  }

 private:
  std::string prompt() const {
    return debugger_.attached_to().empty() ? kPrompt : debugger_.attached_to() + "> ";
  }

  void attempt(const std::string& place, const std::function<void()>& work) {
    try {
      work();
    } catch (const faults::InputError& error) {
      has_erred_ = true;
      std::fflush(stdout);
      traces::say(stderr, "{}{}\n", input::harmless(place), error.what());
    }
    std::fflush(stdout);
  }

  debug::Debugger debugger_;
  bool has_erred_ = false;
};

int run_debug(const runs::System& system, const DebugOptions& options) {
  std::istringstream script(
      options.script.empty() ? "" : input::read_text_file(options.script, kScriptMax_bytes));
  Console console(system);
  console.load(options.file);
  for (const std::string& command : options.commands) {
    console.echo(command, "");
  }
  console.read(script, options.script);
  if (options.commands.empty() && options.script.empty()) {
    if (isatty(STDIN_FILENO) != 0) {
      console.converse();
      return kHolds;
    }
    console.read(std::cin, "standard input");
  }
  console.end_input();
  return console.has_erred() ? kUsage : kHolds;
}

}  // namespace

CLI::App& debug_command(CLI::App& program, const Choose& choose, Action& action) {
  auto options = std::make_shared<DebugOptions>();
  CLI::App* debug = program.add_subcommand(
      "debug",
      "Step through the run of a trace, forwards and backwards; look at hosts, messages, files "
      "and\n"
      "databases; run programs in services; add or remove faults. Its command `help` lists the "
      "others. Without -c and -x it\n"
      "reads standard input. The exit code is 2 if the trace or a command of a script was wrong");
  debug->add_option("TRACE", options->file, "A trace that this program has written")->required();
  debug->add_option("-c,--command", options->commands, "Carry out this command; may be repeated")
      ->allow_extra_args(false);
  debug->add_option("-x,--script", options->script, "Then carry out the commands in this file");
  debug->callback([choose, options, &action] {
    action = [&] { return run_debug(*choose({.traces = {options->file}}).system, *options); };
  });
  return *debug;
}

}  // namespace commands
