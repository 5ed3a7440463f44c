// Keeps the lottery out of the platform, and folders small.
#pragma once

#include "tests/tidy/tree.h"

namespace tidy {

// No code or comment of the platform has a noun of the lottery, but for what a release has fixed.
Findings check_platform_nouns(const File& file);

// No code or comment of traces/trial names Compose, but for a default that a release has fixed.
Findings check_trial_nouns(const File& file);

// A folder of properties/, traces/ or system/serve has at most 30 units. A source and its header
// are one.
Findings check_folder_sizes(const std::vector<File>& files);

}  // namespace tidy
