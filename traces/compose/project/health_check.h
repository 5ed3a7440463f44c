// The key `healthcheck` of a service, over that of its image.
#pragma once

#include "traces/compose/project/value.h"

namespace compose {

// Null: it has none. Errors: faults::InputError.
std::optional<HealthCheck> read_health(const Value& keys, const images::Defaults::Health& of_image);

}  // namespace compose
