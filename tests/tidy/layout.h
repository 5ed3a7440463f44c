// Keeps the lottery out of the platform, and folders small.
#pragma once

#include "tests/tidy/tree.h"

namespace tidy {

// No code or comment of the platform has a noun of the lottery, but for what a release has fixed.
Findings check_platform_nouns(const File& file);

// The C++ files below the folder whose code, without comments and literals, matches the pattern.
std::vector<std::string> files_with(const std::vector<File>& files, std::string_view folder,
                                    const std::string& pattern);

// A folder of properties/, traces/ or system/serve has at most 30 units. A source and its header
// are one.
Findings check_folder_sizes(const std::vector<File>& files);

}  // namespace tidy
