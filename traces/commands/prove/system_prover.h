// The released Prover, as an adapter for any system.
#pragma once

#include <memory>

#include "traces/commands/prove/prover.h"
#include "traces/runs/system.h"

namespace commands {

std::shared_ptr<Prover> prover_of(std::shared_ptr<const runs::System> system);

}  // namespace commands
