// The passing run that is nearest to a failing one, and what sets the two apart.
#pragma once

#include "traces/causes/rerun.h"
#include "traces/explain/row_comparison.h"

namespace commands {

struct PassingRun {
  Rerun run;
  std::string name;  // such as "the run without fault 2"
};

// The run without the latest fault that it needs, since that one has the longest common beginning.
// Otherwise the run without any fault and order. `without`: the verdict without each fault; null:
// not known. Null: that run fails too, or is the trace's own.
std::optional<PassingRun> nearest_passing_run(
    const runs::System& system, const traces::Trace& trace,
    const std::optional<std::vector<traces::Verdict>>& without);

using RetellingWithHistories =
    std::function<std::string(Retold&, const std::optional<run_diff::Histories>&)>;

// As retold(), and reads the databases after each commit. `write` gets no histories if the
// run does not fail, changes no row, or has no database that can be read.
std::optional<std::string> retold_with_histories(const runs::System& system,
                                                 const traces::Trace& trace,
                                                 const std::string& file,
                                                 const std::optional<PassingRun>& passing,
                                                 const RetellingWithHistories& write);

// Sets Story::timeline for the violation that an explanation of `property` is about, and may set
// Story::race. REQUIRES: the story has a violation, and blame() has been called.
void compare_with(const std::optional<PassingRun>& passing,
                  const std::optional<run_diff::Histories>& histories, story::Story& story,
                  const std::string& property);

}  // namespace commands
