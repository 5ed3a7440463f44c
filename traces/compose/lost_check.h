// Whether a project still has the check that failed in a trace. If not, a pass shows no fix.
#pragma once

#include <string>

#include "properties/engine/trace/trace.h"
#include "traces/compose/project/project.h"

namespace compose {

// The name of that check. Empty: the project still has it.
std::string lost_check(const Project& project, const traces::Trace& trace);

}  // namespace compose
