// From the words of a command line to an exit code.
#include <CLI/CLI.hpp>
#include <algorithm>
#include <sstream>

#include "faults/nearest.h"
#include "properties/engine/processes/hang_limit.h"
#include "properties/engine/processes/interrupt.h"
#include "system/text/text.h"
#include "traces/commands/systems.h"
#include "traces/terminal/printed.h"

namespace commands {
namespace {

std::vector<std::string> options_of(const CLI::App& command) {
  std::vector<std::string> names;
  for (const CLI::Option* option : command.get_options()) {
    for (const std::string& name : option->get_lnames()) {
      names.push_back("--" + name);
    }
  }
  return names;
}

// Writes VALUE where CLI11 would show the type that it parses, such as TEXT or UINT:INT in [0 - 9].
class HelpFormatter final : public CLI::Formatter {
 public:
  explicit HelpFormatter(std::size_t width) { column_width(width); }

  std::string make_option_opts(const CLI::Option* option) const override {
    if (option->get_items_expected_max() == 0) {
      return {};
    }
    const std::string type = option->get_type_name();
    std::string name = type.substr(0, type.find(':'));
    if (name.empty() || name == "TEXT" || name == "INT" || name == "UINT" || name == "FLOAT") {
      name = "VALUE";
    }
    const std::string choices = type.substr(std::min(type.find(":{"), type.size()));
    const bool has_name = !option->get_positional() || !choices.empty();
    const std::string usual = option->get_default_str();
    return fmt::format("{}{}{}{}{}", has_name ? " " + name : "", choices,
                       option->get_expected_max() > 1 ? " ..." : "",
                       usual.empty() ? "" : " [" + usual + "]",
                       option->get_required() && !option->get_positional() ? " (required)" : "");
  }
};

void set_help_formatter(CLI::App& command) {
  command.formatter(std::make_shared<HelpFormatter>(command.get_formatter()->get_column_width()));
  for (CLI::App* const inner : command.get_subcommands([](CLI::App*) { return true; })) {
    set_help_formatter(*inner);
  }
}

// What the user has probably mistyped; empty: nothing that could be told.
std::string mistyped(const CLI::App& program, int argc, char** argv) {
  std::vector<std::string> commands;
  const CLI::App* command = nullptr;
  for (const CLI::App* each : program.get_subcommands({})) {
    if (!each->get_group().empty()) {
      commands.push_back(each->get_name());
    }
    command = argc > 1 && each->get_name() == argv[1] ? each : command;
  }
  if (argc > 1 && command == nullptr && argv[1][0] != '-') {
    return "there is no command \"" + std::string(argv[1]) + "\"" +
           faults::did_you_mean(argv[1], commands);
  }
  if (command != nullptr && !command->get_subcommands({}).empty()) {
    return {};  // its subcommand has options of its own
  }
  const std::vector<std::string> known = options_of(command != nullptr ? *command : program);
  for (int i = 1; i < argc; ++i) {
    const std::string word = std::string(argv[i]).substr(0, std::string(argv[i]).find('='));
    if (word.starts_with("--") && word.size() > 2 &&
        std::ranges::find(known, word) == known.end()) {
      return "there is no option " + word + faults::did_you_mean(word, known);
    }
  }
  return {};
}

}  // namespace

void when_chosen(CLI::App& command, Action& action, Action work) {
  command.callback([&action, work = std::move(work)] {
    action = [&work] {
      terminal::catch_interrupts();
      return work();
    };
  });
}

void when_chosen(CLI::App& command, Action& action, std::function<Chosen()> choose,
                 std::function<int(const Chosen&)> work) {
  command.callback([&action, choose = std::move(choose), work = std::move(work)] {
    action = [&choose, &work] {
      const Chosen chosen = choose();
      terminal::catch_interrupts();
      return work(chosen);
    };
  });
}

int parse_and_run(CLI::App& program, const std::string& name, const Action& action, int argc,
                  char** argv) {
  set_help_formatter(program);
  runs::set_hang_limit({});  // a test may carry out several commands in one process
  try {
    program.parse(argc, argv);
  } catch (const CLI::ParseError& error) {
    if (error.get_exit_code() == 0) {
      std::ostringstream text;
      program.exit(error, text);  // --help, --version
      traces::say("{}", text.str());
      return kHolds;
    }
    const std::string mistake = mistyped(program, argc, argv);
    traces::say(stderr, "{}: {} (see --help)\n", name,
                mistake.empty() ? error.what() : mistake.c_str());
    return kUsage;
  }
  try {
    return terminal::printed(action(), name);
  } catch (const faults::InputError& error) {
    traces::say(stderr, "{}: {}\n", name, error.what());
    return kUsage;
  } catch (const std::exception& error) {
    traces::say(stderr, "{}: internal error: {}\n", name, error.what());
    return kInternalError;
  }
}

}  // namespace commands
