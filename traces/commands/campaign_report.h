// Reports a campaign to people, to programs and to CI.
#pragma once

#include <cstdio>
#include <string>

#include "properties/engine/runs/system.h"
#include "traces/fuzz/reports.h"

namespace commands {

inline constexpr const char* kSummaryHelp =
    "Append the new, still failing and fixed findings to this file as Markdown, for\n"
    "instance to the job summary of GitHub Actions";

// Such as "S3 no-double-charge in quick".
std::string name_of(const runs::System& system, const fuzz::FindingView& finding);
fuzz::ScenarioTotals sum_of(const fuzz::Overview& overview);
// A clause that begins with "; ". Empty: all runs are seeds.
std::string kinds_of_runs(std::uint64_t seeds, std::uint64_t aimed_runs);
// The command line that reproduces the finding.
std::string reproduce(const runs::System& system, const fuzz::FindingView& finding);

fuzz::ReportContext report_context(const runs::System& system, const fuzz::Overview& overview);

void print_findings(std::FILE* out, const runs::System& system,
                    const std::vector<fuzz::FindingView>& findings);
// A line for each finding, with its status, name and trace.
void print_statuses(std::FILE* out, const fuzz::Overview& overview);
void print_overview(const runs::System& system, const fuzz::Overview& overview);

// docs/reference/file-formats.md documents the members.
faults::Json overview_json(const runs::System& system, const fuzz::Overview& overview);

// The same two, for a database that may have findings of several systems.
using SystemOfFinding = std::function<const runs::System&(const fuzz::FindingView&)>;
void print_overview(const runs::System& system, const fuzz::Overview& overview,
                    const SystemOfFinding& system_of);
faults::Json overview_json(const runs::System& system, const fuzz::Overview& overview,
                           const SystemOfFinding& system_of);

// The exit code of the worst one; 0 if there is none.
int code_of(const std::vector<fuzz::FindingView>& findings);

}  // namespace commands
