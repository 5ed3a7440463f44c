// The lottery's commands. Each function add_*() adds a command with its options, and sets `action`
// if the user chose that command.
#pragma once

#include <memory>

#include "system/serve/commands/commands.h"
#include "traces/commands/systems.h"

namespace cli {

// `called_as` is argv[0], which reports use in command lines that people can copy.
std::unique_ptr<runs::System> lottery_system(const std::string& called_as);

// The hooks of commands::Chosen. Ownership: `system` outlives the results.
commands::Replayed replay_and_print(const commands::System& system, const traces::Trace& trace,
                                    const std::string& file, const commands::Shown& shown);
std::shared_ptr<commands::Prover> lottery_prover(const runs::System& system);

void add_run(CLI::App& program, const std::shared_ptr<const commands::System>& system,
             Action& action);
void add_bugs(CLI::App& program, Action& action);
void add_sites(CLI::App& program, Action& action);
void add_properties(CLI::App& program, Action& action);
void add_verify_draw(CLI::App& program, Action& action);
void add_load(CLI::App& program, Action& action);
void add_audit(CLI::App& program, Action& action);

}  // namespace cli
