// The commands that are not the lottery's. Each function adds a command with its options, and sets
// `action` if the user chose that command.
#pragma once

#include <memory>

#include "system/serve/commands/commands.h"
#include "traces/commands/system.h"

namespace cli {

void add_check(CLI::App& program, Action& action);
// `called_as` is argv[0], which reports use in command lines that people can copy.
void add_test(CLI::App& program, const std::string& called_as, Action& action);
// For --help: run_for_compose() takes that option before the commands see it.
void describe_compose_option(CLI::App& program);
// Carries out a command whose file or trace is that of a Compose file, and returns its exit code.
// Null: it is another one.
std::optional<int> run_for_compose(int argc, char** argv);
// Hidden from --help: the build installs what it prints.
void add_manual(CLI::App& program, Action& action);

}  // namespace cli
