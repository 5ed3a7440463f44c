// Reports a campaign to people, to programs and to CI.
#pragma once

#include <cstdio>
#include <string>

#include "traces/commands/system.h"

namespace commands {

fuzz::ScenarioTotals sum_of(const fuzz::Overview& overview);
// The command line that reproduces the finding.
std::string reproduce(const System& system, const fuzz::FindingView& finding);

fuzz::ReportContext report_context(const System& system, const fuzz::Overview& overview);

void print_findings(std::FILE* out, const System& system,
                    const std::vector<fuzz::FindingView>& findings);
void print_overview(const System& system, const fuzz::Overview& overview);

// docs/reference/file-formats.md documents the members.
faults::Json overview_json(const System& system, const fuzz::Overview& overview);

}  // namespace commands
