// What the aimed search may strike in a project.
#pragma once

#include "traces/aim/targets.h"
#include "traces/compose/project.h"

namespace compose {

aim::Targets targets_of(const Project& project, std::chrono::milliseconds faults_from);

}  // namespace compose
