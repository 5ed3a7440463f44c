// Tells a campaign how to run a universe, because the library traces/fuzz does not know universes.
#pragma once

#include <string>
#include <vector>

#include "traces/lottery/run_options.h"
#include "traces/runs/worker.h"

namespace cli {

// Does what every universe would do once for its process, so that workers inherit it.
void prepare_workers();

// A run as a worker makes it, with its RunTally.
fuzz::Result run_universe(const RunOptions& options, const fuzz::Task& task);

// `scenarios` are the ones to which Task::scenario refers. For
// repeated runs, this program is started again with the command kWorkerCommand.
fuzz::Subject universe_subject(const std::vector<RunOptions>& scenarios,
                               const std::string& program);

// The command for processes that a campaign starts. They read one request from standard input.
inline constexpr const char* kWorkerCommand = "fuzz-worker";
[[noreturn]] void serve_universe();

// The trace of a run whose process died without a result. It has the recipe, but no checkpoints and
// no digest.
std::string trace_of_dead(const RunOptions& options, std::uint64_t seed,
                          const std::string& message);

}  // namespace cli
