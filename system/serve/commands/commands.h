// The commands that run a lottery for real. Each function adds a command with its options, and sets
// `action` if the user chose that command.
#pragma once

#include <CLI/CLI.hpp>
#include <cstdint>
#include <functional>
#include <string_view>

#include "system/input/exit_code.h"

namespace cli {

using enum input::ExitCode;

// Returns the exit code. Errors: input::InputError for bad input.
using Action = std::function<int()>;
// The number that `seed` gives for the `number`-th choice of one `purpose`.
using SeededChoice = std::uint64_t (*)(std::uint64_t seed, std::string_view purpose,
                                       std::uint64_t number);

void add_serve(CLI::App& program, Action& action);
void add_cluster(CLI::App& program, Action& action);
void add_care(CLI::App& program, Action& action);
void add_payments(CLI::App& program, Action& action);
void add_staff(CLI::App& program, Action& action);
void add_bank(CLI::App& program, SeededChoice random, Action& action);

}  // namespace cli
