// `drawproof bank`: a stand-in for a payment provider, for whoever tests a checkout.
#pragma once

#include <CLI/CLI.hpp>
#include <cstdint>
#include <functional>
#include <string_view>

namespace bank {

// The number that `seed` gives for the `number`-th choice of one `purpose`.
using SeededChoice = std::uint64_t (*)(std::uint64_t seed, std::string_view purpose,
                                       std::uint64_t number);

// Sets `action` if the user chose the command. That returns the exit code, and throws
// input::InputError for bad input.
void add_command(CLI::App& program, SeededChoice random, std::function<int()>& action);

}  // namespace bank
