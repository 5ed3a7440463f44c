// The passing run that is nearest to a failing one, and what sets the two apart.
#pragma once

#include "traces/explain/row_comparison.h"
#include "traces/runs/rerun.h"

namespace commands {

struct PassingRun {
  Rerun run;
  std::string name;  // such as "the run without fault 2"
};

// The run without the latest fault that it needs, since that one has the longest common beginning.
// Otherwise the run without any fault and order. `without`: the verdict without each fault; null:
// not known. Null: that run fails too, or is the trace's own.
std::optional<PassingRun> nearest_passing_run(
    const System& system, const traces::Trace& trace,
    const std::optional<std::vector<traces::Verdict>>& without);

// Makes both runs again, and reads their databases after each commit. Null: the system has none
// that can be read.
std::optional<run_diff::Histories> histories_of(const System& system, const traces::Trace& trace,
                                                const std::optional<PassingRun>& passing);

// Sets Story::timeline for the violation that an explanation of `property` is about, and may set
// Story::race. REQUIRES: the story has a violation, and blame() has been called.
void compare_with(const std::optional<PassingRun>& passing,
                  const std::optional<run_diff::Histories>& histories, story::Story& story,
                  const std::string& property);

}  // namespace commands
