// The searches that `prove` makes for its options.
// Errors everywhere: faults::InputError if the system lacks the search of Proving::only.
#pragma once

#include <functional>
#include <vector>

#include "properties/engine/runs/system.h"
#include "properties/engine/search/proving.h"

namespace commands {

// The group in --help of the options that only the search of faults has.
inline constexpr const char* kOfFaults = "Faults";

// Each single fault, or each aimed one. Ownership, also below: the arguments outlive the result.
search::ProofPlan plan_of_faults(const runs::System& system, const search::Proving& how);

// Also the interleavings of concurrent requests. REQUIRES: System::play() honours Replay::steering.
search::ProofPlan plan_of_requests_and_faults(const runs::System& system,
                                              const search::Proving& how);

}  // namespace commands
