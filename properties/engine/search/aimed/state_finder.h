// Finds what the lasting states of lasting_states.h need, in a run without faults.
#pragma once

#include <map>
#include <optional>
#include <vector>

#include "properties/engine/search/aimed/run_calls.h"

namespace aim {

// A replica is a database that has logged in at another one, and answers reads without asking it.
// `services`: the index in Targets::services of each host.
std::vector<SeenReplica> find_replicas(const RunCalls& run,
                                       const std::map<std::uint32_t, std::size_t>& services);

std::optional<SeenLease> find_lease(RunCalls& run);

}  // namespace aim
