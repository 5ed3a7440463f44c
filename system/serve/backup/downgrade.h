// Gives data folders the formats of the release 9597489 again, so that their servers can go back to
// it during an upgrade. Nothing is lost. After a crash on the way, this release opens the folders,
// and so does another call.
#pragma once

#include <string>
#include <vector>

namespace serve {

// Errors: StartError, with nothing changed, when a folder is in use or holds something that the
// earlier release cannot understand.
void downgrade(const std::vector<std::string>& folders);

}  // namespace serve
