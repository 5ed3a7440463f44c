// A trial, for the command `prove`.
#pragma once

#include <memory>

#include "traces/commands/prove/prover.h"
#include "traces/trial/trial.h"

namespace trial {

// Ownership: both outlive the result.
std::shared_ptr<commands::Prover> prover_of(const Trial& trial, const commands::System& system);

}  // namespace trial
