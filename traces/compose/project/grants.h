// The files that a service gets through the keys `secrets` and `configs`.
#pragma once

#include "traces/compose/project/value.h"

namespace compose {

// `top`: the whole document. The content of each secret is noted in Reading.
// Errors: faults::InputError.
void read_grants(const Value& keys, const Value& top, Service& service);

}  // namespace compose
