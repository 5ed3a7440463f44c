// Which files a run has used, for its trace.
#pragma once

#include "faults/input.h"
#include "traces/compose/project/project.h"

namespace compose {

// Whether a service sees this real file through one of its mounts.
bool is_mounted(const Project& project, const std::string& path);

// The hashes of the project's own files, and of those among `opened` that are mounted or programs.
// A path below the folder of the Compose file counts from there.
faults::Json hashes_of(const Project& project, const std::set<std::string>& opened);

// Those of `hashes` that now have another content, or none.
Words changed_files(const Project& project, const faults::Json& hashes);

}  // namespace compose
