// Reads the files of a team's repository, for `init`.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

namespace compose {

// The regular files below the folder, relative to it and sorted. It leaves out hidden folders and
// those of dependencies, and ends after 50,000 entries.
std::vector<std::filesystem::path> own_files_in(const std::filesystem::path& folder);

// Up to `most_bytes` of it, without a byte order mark. Empty: it cannot be read.
std::string beginning_of(const std::filesystem::path& file, std::size_t most_bytes);

}  // namespace compose
