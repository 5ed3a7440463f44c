// The version and the commit from which the program `drawproof` was built. No library defines them.
#pragma once

#include <string>

namespace cli {

std::string version();  // "0.1.0"
// The short hash, with "+" at its end if the checkout had changes; "unknown" outside of git.
std::string commit();

}  // namespace cli
