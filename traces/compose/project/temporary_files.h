// What a service sees of this machine's folder for temporary files.
//
// As in a container the folder begins empty, so that a lock file or socket of a real run cannot
// change a simulated one. But a project or its programs may lie there, as CI checkouts often do.
// Those stay visible, as they would be anywhere else.
#pragma once

#include "traces/compose/project/project.h"

namespace compose {

// Adds the mounts for that, unless the service has an image, or a volume for the folder. Adds a
// note to the project for each other real file there that the service names. REQUIRES: its command,
// health check, environment, roots and volumes have been read.
void mount_temporary_files(Service& service, Project& project);

}  // namespace compose
