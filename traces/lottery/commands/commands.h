// The lottery's commands. Each function add_*() adds a command with its options, and sets `action`
// if the user chose that command.
#pragma once

#include <memory>

#include "system/serve/commands/commands.h"
#include "traces/commands/systems.h"

namespace cli {

// For commands::Chosen. REQUIRES: it shows a trace. Ownership: `system` outlives the result.
commands::Replayed show_replay(const runs::System& system, const commands::Showing& showing);

// `called_as` is argv[0], which reports use in command lines that people can copy.
void add_run(CLI::App& program, const std::string& called_as, Action& action);
void add_bugs(CLI::App& program, Action& action);
void add_sites(CLI::App& program, Action& action);
void add_properties(CLI::App& program, Action& action);
void add_verify_draw(CLI::App& program, Action& action);
void add_load(CLI::App& program, Action& action);
void add_audit(CLI::App& program, Action& action);

}  // namespace cli
