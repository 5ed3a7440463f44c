// Turns a run that has failed in a search into the result of that search.
#pragma once

#include "properties/engine/runs/system.h"
#include "properties/engine/search/proving.h"
#include "properties/engine/search/searched.h"

namespace commands {

// If there is a counterexample, it makes that run again from its start, as `replay` will, and saves
// and explains its trace.
search::Proof with_counterexample(const runs::System& system, const search::Proving& how,
                                  search::Searched searched);

}  // namespace commands
