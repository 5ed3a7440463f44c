// The TCP ports that a service names in `ports` and `expose`.
#pragma once

#include "traces/compose/project/value.h"

namespace compose {

// Those of `ports` come first. Of a range, only the first port counts. An entry that cannot be read
// is left out, because most projects run without these keys.
std::vector<Port> ports_of(const Value& keys);

}  // namespace compose
