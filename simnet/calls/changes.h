// Whether a call has changed data, as far as its answer tells.
#pragma once

#include <cstdint>
#include <vector>

#include "simnet/calls/footprints.h"

namespace calls {

// The answer of a function or script does not tell.
enum class Change : std::uint8_t { none, unknown, certain };

Change change_by(const Call& call, const std::vector<StatementFootprint>& statements);

}  // namespace calls
