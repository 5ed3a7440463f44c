// Where reports for CI place a finding: at the assertion that has failed, or at its service.
#pragma once

#include "properties/engine/runs/description.h"
#include "properties/engine/trace/trace.h"
#include "traces/compose/project/project.h"

namespace compose {

// The member of `scenario.compose` with the machine, file and line of the first failed assertion.
inline constexpr const char* kAssertionMember = "assertion";
// The member with the machine whose request was paid twice.
inline constexpr const char* kPayerMember = "payer";

// `trace`: of the finding; may be null. Paths are relative to the working folder if they are below
// it.
runs::SourcePlace place_of_finding(const Project& project, const fuzz::Failure& finding,
                                   const traces::Trace* trace);

}  // namespace compose
