// Checks a property on the generated cases. All tests get the same cases from a seed. A case runs
// once and every property judges it, so the first test takes long and the others do not.
#pragma once

#include <functional>

#include "properties/lottery/generators/check.h"
#include "properties/lottery/generators/outcome.h"

namespace properties {

inline constexpr int kGeneratedCases = 500;  // RC_PARAMS="max_success=N" makes N % of it

// `property` uses RapidCheck's assertions. If one fails, the case is shrunk, the test fails, and a
// trace of the case is left in findings/generated for `drawproof explain`, `replay` and `view`.
Searched for_all_cases(const std::function<void(const Case&, const Outcome&)>& property);

// Runs the case in a process of its own, also if its outcome is known. A process that crashes or
// hangs violates "abort".
Outcome run_apart(const Case& one);

}  // namespace properties
