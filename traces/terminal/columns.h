// Lays out a race for a terminal, with a column for each request.
#pragma once

#include <cstddef>
#include <string>

#include "properties/engine/observed/race.h"

namespace terminal {

// For a paper of `width` columns. REQUIRES: the race has columns.
std::string race_text(const story::Race& race, std::size_t width);

}  // namespace terminal
