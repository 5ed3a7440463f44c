// Explains the findings of a campaign, merges those with one cause, and classes them as new, still
// failing or fixed.
//
// Decisions:
// - A finding is new for one campaign. For the next it is still failing, also with the same commit.
// - A trace that holds shows a fix only if nothing else fails with its cause, because any change of
//   a program may send a recipe another way.
#pragma once

#include <map>
#include <string>

#include "traces/findings/known_findings.h"

namespace commands {

// What explained_with_text() has said, by the file of the trace.
using Explanations = std::map<std::string, faults::Json>;

// For `fuzz`: all findings of the overview have occurred with this program. `before`: those that
// the database had when the campaign began.
void review_campaign(const runs::System& system, const KnownFindings& known,
                     const std::set<std::int64_t>& before, fuzz::Overview& overview);

// For `report`: any program may have found them. `before`: those that were not new in the last
// campaign.
Explanations review_database(const runs::System& system, const KnownFindings& known,
                             const std::set<std::int64_t>& before, fuzz::Overview& overview);

}  // namespace commands
