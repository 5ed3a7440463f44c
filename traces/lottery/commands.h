// The lottery's commands. Each function adds a command with its options, and sets `action` if the
// user chose that command.
#pragma once

#include <memory>

#include "system/serve/commands/commands.h"
#include "traces/commands/system.h"

namespace cli {

// `called_as` is argv[0], which reports use in command lines that people can copy.
std::unique_ptr<commands::System> lottery_system(const std::string& called_as);

void add_run(CLI::App& program, const std::string& called_as, Action& action);
void add_replay(CLI::App& program, const commands::System& system, Action& action);
void add_prove(CLI::App& program, const commands::System& system, Action& action);
void add_bugs(CLI::App& program, Action& action);
void add_sites(CLI::App& program, Action& action);
void add_properties(CLI::App& program, Action& action);
void add_verify_draw(CLI::App& program, Action& action);
void add_load(CLI::App& program, Action& action);
void add_audit(CLI::App& program, Action& action);

}  // namespace cli
