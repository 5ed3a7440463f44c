// Does some work in a copy of a running world, which is then thrown away. The run itself stays as
// it is, and so does its digest.
#pragma once

#include <functional>
#include <set>

#include "faults/input.h"
#include "simnet/world.h"

namespace rows {

// `work` may run the events of its copy, in which only the `servers` run. What is on its way to
// them is held back, so their data stays as it is at this moment. REQUIRES: no event is under way.
// Errors: Unreadable if the guests cannot be copied, or the copy dies.
faults::Json in_branch(simnet::World& world, const std::set<simnet::HostId>& servers,
                       const std::function<faults::Json()>& work);

}  // namespace rows
