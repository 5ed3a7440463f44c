// The commands that belong to no compiled-in system. Each function adds a command with its options,
// and sets `action` if the user chose that command.
#pragma once

#include "traces/cli/choice.h"

namespace cli {

using commands::Action;
using enum terminal::ExitCode;

void add_check(CLI::App& program, Action& action);
// Ownership, also below: `choice` and `lottery` outlive `action`.
void add_test(CLI::App& program, Choice& choice, Action& action);
void add_init(CLI::App& program, Choice& choice, Action& action);
void add_config(CLI::App& program, Choice& choice, Action& action);
// Hidden from --help: the build installs what it prints. `lottery` may be null.
void add_manual(CLI::App& program, const commands::Bundled* lottery, Action& action);

}  // namespace cli
