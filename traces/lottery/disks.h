// Writes the disks of simulated hosts into a folder, for sqlite3 and other programs.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "simnet/host.h"

namespace cli {

// Errors: faults::InputError when `folder` exists and is not empty, or cannot be made.
void check_folder_for_disks(const std::string& folder);

// Writes FOLDER/HOST/FILE as the host's process sees it, for each host that has a file. A database
// may be in the middle of a transaction: sqlite3 rolls that back when it opens the file. Returns
// the number of hosts.
std::size_t write_disks(const std::vector<std::unique_ptr<simnet::Host>>& hosts,
                        const std::string& folder);

}  // namespace cli
