// The options of `prove` for the orders of a Compose file's requests.
#pragma once

#include "properties/engine/runs/system.h"
#include "properties/engine/search/proving.h"

namespace commands {

// Their group in --help.
inline constexpr const char* kOfRequests = "Orders of requests";

// Returns them.
std::vector<CLI::Option*> add_order_options(CLI::App& prove);

// After the command line is parsed. The command need not have these options.
// Errors: faults::InputError.
search::OrderBounds order_bounds_in(const CLI::App& prove);

}  // namespace commands
