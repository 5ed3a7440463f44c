#include "traces/commands/prove/every_fault.h"

#include "traces/commands/prove/counterexample.h"
#include "traces/search/faults/every_fault.h"

namespace commands {

Proof try_every_fault(const System& system, const FaultSpace& space, const Proving& how) {
  return with_counterexample(system, how, search::every_fault(system, space, how));
}

Proof try_every_pair(const System& system, const FaultSpace& space, const Proving& how) {
  return with_counterexample(system, how, search::every_pair(system, space, how));
}

}  // namespace commands
