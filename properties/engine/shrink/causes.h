// Finds out by experiment which faults a failure needs. Seed and workload stay, and random choices
// are labelled by their purpose (simnet/tape.h), so a run without a fault is the same up to its
// time.
//
// The search is delta debugging by prefixes (Kalhauge & Palsberg, "Binary Reduction of Dependency
// Graphs", ESEC/FSE 2019): it bisects for the latest fault that is needed, keeps it, and repeats
// that with the earlier ones. Each of these runs shares its beginning with the original run.
//
// Limits: the result is 1-minimal, so two faults might still go together, and another set may have
// the failure too. A failure is known by its first violation, which another one may precede. A
// fault may be needed only because it shifts the timing of later events.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <vector>

#include "properties/engine/shrink/ddmin.h"
#include "properties/engine/trace/trace.h"

namespace traces {

// As same_failure(), but the numbers in the message of an abort may differ.
bool alike(const Verdict& a, const Verdict& b);

// Runs the recipe with only these faults of its plan. Null: the budget has ended. The verdict of a
// run that died is `interrupted`.
using Experiment = std::function<std::optional<Verdict>(const Kept& faults)>;

struct Needed {
  Kept faults;  // the run has the failure with these
  // The verdict without each of them. Null: the search has not shown that all are needed.
  std::optional<std::vector<Verdict>> without;
};

// REQUIRES: the run of the trace has its verdict, which is a failure.
Needed find_needed(const Trace& trace, const Experiment& experiment);
// Only tests whether the run has that failure and needs all its faults, until one is not needed.
Needed check_needed(const Trace& trace, const Experiment& experiment);

}  // namespace traces
