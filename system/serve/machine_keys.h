// What each machine of a cluster gets: the deployment, its own certificate, and the secrets of its
// role. So whoever breaks into one can do no more than that server.
#pragma once

#include <string>
#include <vector>

namespace serve {

// Writes machines/NAME in the folder of `cluster new`, for each server, and returns the names.
// Files that are there are replaced. Errors: StartError.
std::vector<std::string> write_machine_keys(const std::string& folder);

}  // namespace serve
