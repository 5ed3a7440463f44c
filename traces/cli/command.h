// The commands of the program. Each function adds a command with its options, and sets `action` if
// the user chose that command.
#pragma once

#include <memory>

#include "system/serve/commands/commands.h"
#include "traces/commands/system.h"

namespace cli {

std::unique_ptr<commands::System> lottery_system(const std::string& called_as);

// `called_as` is argv[0], which reports use in command lines that people can copy.
void add_run(CLI::App& program, const std::string& called_as, Action& action);
void add_replay(CLI::App& program, const commands::System& system, Action& action);
void add_prove(CLI::App& program, const commands::System& system, Action& action);
void add_bugs(CLI::App& program, Action& action);
void add_sites(CLI::App& program, Action& action);
void add_properties(CLI::App& program, Action& action);
void add_check(CLI::App& program, Action& action);
void add_test(CLI::App& program, const std::string& called_as, Action& action);
void add_verify_draw(CLI::App& program, Action& action);
void add_load(CLI::App& program, Action& action);
void add_audit(CLI::App& program, Action& action);
// For --help: run_for_compose() takes that option before the commands see it.
void describe_compose_option(CLI::App& program);
// Carries out a command whose file or trace is that of a Compose file, and returns its exit code.
// Null: it is another one.
std::optional<int> run_for_compose(int argc, char** argv);
// Hidden from --help: the build installs what it prints.
void add_manual(CLI::App& program, Action& action);

}  // namespace cli
