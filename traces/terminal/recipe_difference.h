// Lists the differences between two recipes.
#pragma once

#include <string>
#include <vector>

#include "properties/engine/trace/trace.h"

namespace traces {

// One line per difference: the seed, each member of the scenario, each fault or user that only `a`
// ("- ") or only `b` ("+ ") has, and the choices of the tapes. Empty: the recipes are the same.
std::vector<std::string> recipe_difference(const Trace& a, const Trace& b);

}  // namespace traces
