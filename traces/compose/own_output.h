// What drawproof itself writes beside a Compose file. Services often mount that folder, and some
// list it when they start. If they saw a new trace there, its replay would be another run.
#pragma once

#include "traces/compose/project/project.h"

namespace compose {

inline constexpr const char* kRegressionsFolder = "drawproof-regressions";

// Hides those files and folders from its services, even if they do not exist yet. A `findings` or
// `campaign.db` with content that drawproof has not written stays visible.
void hide_own_output(Project& project);

}  // namespace compose
