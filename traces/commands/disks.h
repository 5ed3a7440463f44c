// Writes the disks of simulated hosts into a folder, for sqlite3 and other programs.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "simnet/host.h"

namespace commands {

// Errors: faults::InputError when `folder` exists and is not empty, or cannot be made.
void check_folder_for_disks(const std::string& folder);

// Where a file of a disk lies in a folder. A guest's file keeps its path; no name leads outside.
std::string path_below(const std::string& folder, const std::string& file);

// Writes the files whose names begin with `prefix` into the folder. Errors: faults::InputError.
void write_files(const simnet::Disk& disk, const std::string& prefix, const std::string& folder);

// Writes FOLDER/HOST/FILE as the host's process sees it, for each host that has a file. A database
// may be in the middle of a transaction: sqlite3 rolls that back when it opens the file. Returns
// the number of hosts.
std::size_t write_disks(const std::vector<std::unique_ptr<simnet::Host>>& hosts,
                        const std::string& folder);

}  // namespace commands
