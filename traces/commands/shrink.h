// Makes the recipe of a failing trace small, for the command `shrink` and for others.
#pragma once

#include "traces/causes/make_small.h"

namespace commands {

// make_small() from one file to another. Says why if it returns null.
std::optional<Small> shrink_file(const runs::System& system, const std::string& file,
                                 const std::string& out, bool replace, const Search& search);

}  // namespace commands
