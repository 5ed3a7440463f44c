// Runs a system once for each fault that its run without faults has room for (moments.h), or for
// each pair. It ends at the first failure, which does not depend on the number of jobs.
#pragma once

#include "traces/commands/prove/prover.h"

namespace commands {

Proof try_every_fault(const System& system, const FaultSpace& space, const Proving& how);
// The second fault is one of the run that has the first.
Proof try_every_pair(const System& system, const FaultSpace& space, const Proving& how);

}  // namespace commands
