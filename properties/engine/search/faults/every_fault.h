// The search through single faults. It runs a system once for each fault that its run without
// faults has room for: at each message and task (moments.h), or at each call (call_census.h). It
// ends at the first failure, which does not depend on the number of jobs.
#pragma once

#include "properties/engine/runs/system.h"
#include "properties/engine/search/proving.h"
#include "properties/engine/search/searched.h"

namespace search {

Searched every_fault(const runs::System& system, const runs::FaultSpace& space, const Proving& how);
// The second fault is one of the run that has the first.
Searched every_pair(const runs::System& system, const runs::FaultSpace& space, const Proving& how);

}  // namespace search
