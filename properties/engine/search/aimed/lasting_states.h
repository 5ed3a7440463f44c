// Aims that put a part of the system into a bad state for long: a replica lags, a worker stands
// still, a service is out of reach, or other services answer too late. One such aim meets many
// requests.
#pragma once

#include <vector>

#include "properties/engine/search/aimed/aims.h"

namespace aim {

// `seen`: of a run without faults.
std::vector<Aim> aims_at_lasting_states(const Seen& seen, const Targets& targets);

}  // namespace aim
