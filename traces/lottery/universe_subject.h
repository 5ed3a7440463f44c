// Draws and plays the seeds of the lottery, in the workers of a sweep or campaign.
#pragma once

#include <string>
#include <vector>

#include "traces/lottery/run_options.h"
#include "traces/runs/system.h"

namespace cli {

// Does what every universe would do once for its process, so that workers inherit it.
void prepare_workers();

// A run as a worker makes it, with its RunTally.
fuzz::Result run_universe(const RunOptions& options, const fuzz::Task& task);

// The scenarios to which Task::scenario refers, and their scenes.
class Universes {
 public:
  explicit Universes(std::vector<RunOptions> scenarios);

  const std::shared_ptr<const fuzz::Aiming>& aiming() const { return aiming_; }
  traces::Trace draw(const fuzz::Task& task) const;
  runs::PlayedSeed play(const fuzz::Task& task) const;
  // For a repeated run, this program is started again with kWorkerCommand, and reads this.
  std::string request_for(const fuzz::Task& task) const;

 private:
  const std::vector<RunOptions> scenarios_;
  std::vector<properties::Scenario> scenes_;
  std::shared_ptr<const fuzz::Aiming> aiming_;
};

// What a sweep or campaign counts of a run.
commands::Counted counted_of(const properties::Report& report);

// The command for processes that a campaign starts. They read one request from standard input.
inline constexpr const char* kWorkerCommand = "fuzz-worker";
[[noreturn]] void serve_universe();

// The trace of a run whose process died without a result. It has the recipe, but no checkpoints and
// no digest.
std::string trace_of_dead(const RunOptions& options, std::uint64_t seed,
                          const std::string& message);

}  // namespace cli
