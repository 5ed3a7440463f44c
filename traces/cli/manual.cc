// `drawproof manual FORMAT` prints the man page, a shell's completions, or a generated page of
// docs/. Those about commands are made from the same definitions as --help, so they have
// every command and option.
#include <CLI/CLI.hpp>
#include <algorithm>
#include <memory>
#include <span>
#include <sstream>

#include "system/text/text.h"
#include "traces/cli/command.h"
#include "traces/cli/faults_page.h"
#include "traces/terminal/markdown.h"
#include "traces/version.h"

namespace cli {
namespace {

struct Documented {
  std::string words;  // such as "drawproof cluster new"
  const CLI::App* command;
};

std::vector<const CLI::App*> shown_commands(const CLI::App& command) {
  return command.get_subcommands([](const CLI::App* each) { return !each->get_group().empty(); });
}

std::vector<const CLI::Option*> shown_options(const CLI::App& command) {
  return command.get_options([](const CLI::Option* each) { return !each->get_group().empty(); });
}

void list_commands(const CLI::App& command, const std::string& words,
                   std::vector<Documented>& all) {
  all.push_back({words, &command});
  for (const CLI::App* inner : shown_commands(command)) {
    list_commands(*inner, words + " " + inner->get_name(), all);
  }
}

std::vector<std::string> spellings_of(const CLI::Option& option) {
  std::vector<std::string> names;
  for (const std::string& name : option.get_snames()) {
    names.push_back("-" + name);
  }
  for (const std::string& name : option.get_lnames()) {
    names.push_back("--" + name);
  }
  return names;
}

// What a shell can offer as the value of an option; empty: names of files.
std::string values_of(const CLI::Option& option, const std::vector<std::string>& scenarios) {
  return option.check_lname("scenario") ? fmt::format("{}", fmt::join(scenarios, " ")) : "";
}

// An indented line of a help text is a row of a table, and keeps its break.
std::string roff(const std::string& text) {
  std::istringstream lines(traces::escaped(text, {{'\\', "\\e"}, {'-', "\\-"}}));
  std::string result;
  for (std::string line; std::getline(lines, line);) {
    result += line.empty() ? ".sp\n" : (line.front() == ' ' ? ".br\n\\&" : "\\&") + line + "\n";
  }
  return result;
}

std::string usage_of(const CLI::Option& option) {
  if (option.get_positional()) {
    return option.get_name(true);
  }
  return fmt::format("{}{}", fmt::join(spellings_of(option), ", "),
                     option.get_items_expected_max() == 0 ? "" : " VALUE");
}

std::string commands_page(const std::vector<Documented>& all) {
  const CLI::App& program = *all.front().command;
  std::string body =
      "```\n" + program.get_description() + "\n\n" + program.get_footer() + "\n```\n";
  for (const auto& [words, command] : std::span(all).subspan(1)) {
    body +=
        fmt::format("\n## {}\n\n{}\n", words, terminal::markdown_text(command->get_description()));
    std::string rows;
    for (const CLI::Option* option : shown_options(*command)) {
      const std::string usual = option->get_default_str();
      if (option != command->get_help_ptr()) {
        rows += fmt::format("| `{}` | {}{} |\n", usage_of(*option),
                            terminal::markdown_text(option->get_description()),
                            usual.empty() ? "" : " (default: " + usual + ")");
      }
    }
    body += rows.empty() ? "" : "\n| option | meaning |\n|---|---|\n" + rows;
  }
  return terminal::reference_page("commands", "Commands", body);
}

std::string man_option(const CLI::Option& option) {
  const std::string head = usage_of(option);
  const std::string usual = option.get_default_str();
  return ".TP\n.B " + roff(head) + roff(option.get_description()) +
         (usual.empty() ? "" : roff("(default: " + usual + ")"));
}

std::string man_page(const std::vector<Documented>& all) {
  std::string page = ".TH DRAWPROOF 1 \"\" \"drawproof " + version() +
                     "\"\n.SH NAME\ndrawproof \\- deterministic simulation testing\n"
                     ".SH SYNOPSIS\n.B drawproof\n.I COMMAND\n.RI [ OPTION ]...\n";
  for (const auto& [words, command] : all) {
    const bool is_program = command->get_parent() == nullptr;
    page += is_program ? ".SH DESCRIPTION\n" : ".SS " + roff(words);
    page += roff(command->get_description());
    for (const CLI::Option* option : shown_options(*command)) {
      page += is_program || option != command->get_help_ptr() ? man_option(*option) : "";
    }
    page += is_program ? ".PP\n" + roff(command->get_footer()) + ".SH COMMANDS\n" : "";
  }
  return page;
}

std::string bash_completions(const std::vector<Documented>& all,
                             const std::vector<std::string>& scenarios) {
  std::vector<std::string> known;
  std::string cases;
  for (const auto& [words, command] : all) {
    known.push_back("\"" + words + "\"");
    std::vector<std::string> inner;
    std::vector<std::string> options;
    for (const CLI::App* each : shown_commands(*command)) {
      inner.push_back(each->get_name());
    }
    for (const CLI::Option* option : shown_options(*command)) {
      std::ranges::copy(spellings_of(*option), std::back_inserter(options));
    }
    cases += fmt::format("    \"{}\") commands='{}' options='{}' ;;\n", words,
                         fmt::join(inner, " "), fmt::join(options, " "));
  }
  return fmt::format(R"sh(# bash completion for drawproof
_drawproof() {{
  local so_far=drawproof word words commands options current="${{COMP_WORDS[COMP_CWORD]}}"
  for word in "${{COMP_WORDS[@]:1:COMP_CWORD-1}}"; do
    case "$so_far $word" in {}) so_far+=" $word" ;; esac
  done
  case "$so_far" in
{}  esac
  words="$commands"
  [[ "$current" != -* ]] || words="$options"
  [[ "${{COMP_WORDS[COMP_CWORD-1]}}" != --scenario ]] || words='{}'
  mapfile -t COMPREPLY < <(compgen -W "$words" -- "$current")
}}
complete -o default -F _drawproof drawproof
)sh",
                     fmt::join(known, "|"), cases, fmt::join(scenarios, " "));
}

// The first sentence, for use inside '...[...]'.
std::string zsh_summary(const std::string& description) {
  const std::string line = traces::escaped(description, {{'\n', " "}});
  return traces::escaped(line.substr(0, line.find(". ")),
                         {{'\'', "'\\''"}, {'[', "("}, {']', ")"}, {'\\', ""}});
}

std::string zsh_function(const Documented& one, const std::vector<std::string>& scenarios) {
  const std::string name = "_" + traces::escaped(one.words, {{' ', "_"}});
  std::string text = name + "() {\n  local context state state_descr line\n  _arguments";
  for (const CLI::Option* option : shown_options(*one.command)) {
    const std::string values = values_of(*option, scenarios);
    const std::string value = option->get_items_expected_max() == 0 ? ""
                              : values.empty()                      ? ":value:_files"
                                                                    : ":value:(" + values + ")";
    for (const std::string& spelling : spellings_of(*option)) {
      text += fmt::format(" \\\n    '*{}[{}]{}'", spelling, zsh_summary(option->get_description()),
                          value);
    }
  }
  std::string commands;
  for (const CLI::App* inner : shown_commands(*one.command)) {
    commands +=
        fmt::format("\n    '{}:{}'", inner->get_name(), zsh_summary(inner->get_description()));
  }
  if (commands.empty()) {
    return text + " \\\n    '*:file:_files'\n}\n";
  }
  return text + fmt::format(R"sh( \
    '1:command:->command' '*::word:->rest'
  local -a commands=({}
  )
  case "$state" in
    command) _describe command commands ;;
    rest) (( $+functions[{}_$line[1]] )) && "{}_$line[1]" ;;
  esac
}}
)sh",
                            commands, name, name);
}

std::string zsh_completions(const std::vector<Documented>& all,
                            const std::vector<std::string>& scenarios) {
  std::string text = "#compdef drawproof\n";
  for (const Documented& one : all) {
    text += zsh_function(one, scenarios);
  }
  return text + "_drawproof \"$@\"\n";
}

}  // namespace

void add_manual(CLI::App& program, const commands::Bundled* lottery, Action& action) {
  const commands::Bundled own = lottery == nullptr ? commands::Bundled() : *lottery;
  std::vector<std::string> formats{"man", "bash", "zsh", "commands", "faults"};
  for (const auto& [name, page] : own.reference_pages) {
    formats.push_back(name);
  }
  auto format = std::make_shared<std::string>();
  CLI::App* manual = program.add_subcommand(
      "manual", "Print the man page, completions, or a page of the reference");
  manual->group("");
  manual->add_option("FORMAT", *format)->required()->check(CLI::IsMember(formats));
  commands::when_chosen(*manual, action, [&program, format, own] {
    std::vector<Documented> all;
    list_commands(program, program.get_name(), all);
    const std::vector<std::string>& scenarios = own.scenarios;
    traces::say("{}", *format == "man"        ? man_page(all)
                      : *format == "bash"     ? bash_completions(all, scenarios)
                      : *format == "zsh"      ? zsh_completions(all, scenarios)
                      : *format == "commands" ? commands_page(all)
                      : *format == "faults"   ? faults_page()
                                              : own.reference_pages.at(*format)());
    return int{kHolds};
  });
}

}  // namespace cli
