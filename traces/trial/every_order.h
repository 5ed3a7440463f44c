// The searches of `prove --only orders` for a trial of unchanged programs: one for each group of
// requests.
#pragma once

#include "traces/commands/prove/prover.h"
#include "traces/trial/trial.h"

namespace trial {

// Makes the run that shows the requests. Of `space`, it takes the recipe and what is checked.
// REQUIRES: the trial has Source::targets. Ownership: the other references outlive the result.
// Errors: faults::InputError if there are too many groups.
std::vector<std::function<commands::Proof()>> searches_of_orders(const Trial& trial,
                                                                 const commands::System& system,
                                                                 const commands::Proving& how,
                                                                 const commands::FaultSpace& space);

}  // namespace trial
