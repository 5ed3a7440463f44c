// What the aimed search may strike in a project.
#pragma once

#include "properties/engine/observed/targets.h"
#include "properties/engine/trace/trace.h"
#include "traces/compose/observed.h"
#include "traces/compose/project/project.h"

namespace compose {

aim::Targets targets_of(const Project& project, std::chrono::milliseconds faults_from,
                        const StartUpCalls& start_up_calls);

// The line that exempts the requests which the trace repeats. Empty: it repeats none.
std::string advice_on_repeats(const traces::Trace& trace);

}  // namespace compose
