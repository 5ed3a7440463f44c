// Finds the commands of Antithesis's test templates among the files of a service.
#pragma once

#include "traces/compose/project/project.h"

namespace compose {

// REQUIRES: the service has its roots and its mounts.
void find_test_commands(Service& service, Project& project);

}  // namespace compose
