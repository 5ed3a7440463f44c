// Released: runs a system once for each single fault, or for each pair, and explains the first
// failure. It adapts to traces/search/faults/every_fault.h.
#pragma once

#include "traces/commands/prove/prover.h"

namespace commands {

Proof try_every_fault(const System& system, const FaultSpace& space, const Proving& how);
// The second fault is one of the run that has the first.
Proof try_every_pair(const System& system, const FaultSpace& space, const Proving& how);

}  // namespace commands
