// The files that a service gets through the keys `secrets` and `configs`.
#pragma once

#include "traces/compose/project/value.h"

namespace compose {

// `top`: the whole document. The content of each secret is noted in Reading.
// Errors: faults::InputError.
void read_grants(const Value& keys, const Value& top, Service& service);

// Only notes the secrets that `top` declares, as far as they can be read.
void note_declared_secrets(const Value& top);

}  // namespace compose
