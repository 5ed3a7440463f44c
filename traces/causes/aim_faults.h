// Turns faults that strike at a time into faults that strike at a call. Those that only set the
// timing then go, and the trace survives edits of the program.
#pragma once

#include "properties/engine/runs/system.h"
#include "traces/causes/budget.h"

namespace commands {

// First it tries, in place of all faults, to lose or hold one of the calls that they have
// disturbed. In a project it then tries to delay one write of a client. If that is not enough, it
// replaces the faults one by one. Each change is kept only if a run has the
// same failure. Null: none was. REQUIRES: the trace fails as it says.
std::optional<traces::Trace> with_aimed_faults(const runs::System& system,
                                               const traces::Trace& trace, Budget& budget);

}  // namespace commands
