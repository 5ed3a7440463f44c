// The commands that run a lottery for real. Each function adds a command with its options, and sets
// `action` if the user chose that command.
#pragma once

#include <CLI/CLI.hpp>
#include <functional>

#include "system/input/exit_code.h"

namespace cli {

using enum input::ExitCode;

// Returns the exit code. Errors: input::InputError for bad input.
using Action = std::function<int()>;

void add_serve(CLI::App& program, Action& action);
void add_cluster(CLI::App& program, Action& action);
void add_care(CLI::App& program, Action& action);
void add_payments(CLI::App& program, Action& action);
void add_staff(CLI::App& program, Action& action);

}  // namespace cli
