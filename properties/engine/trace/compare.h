// Compares a second run of a recipe with the trace of the first run. Digests change with the code,
// so the runs of two versions of the program usually differ.
#pragma once

#include <string>
#include <vector>

#include "properties/engine/trace/trace.h"

namespace traces {

// The result of the second run.
struct Rerun {
  Verdict verdict;
  std::vector<Checkpoint> checkpoints;  // all, not thinned; the last is the end of the run
  simnet::Time end;
  bool whole = true;  // false: the run was stopped early, so its verdict does not count
};

struct Comparison {
  bool same = true;
  std::size_t checkpoints = 0;  // how many are equal
  // One sentence that says how far the runs are the same, between which two checkpoints they begin
  // to differ, or how their verdicts differ.
  std::string text;
};

Comparison compare(const Trace& trace, const Rerun& rerun);

}  // namespace traces
