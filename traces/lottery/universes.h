// Draws and plays the seeds of the lottery, in the workers of a sweep or campaign.
#pragma once

#include <string>
#include <vector>

#include "properties/engine/runs/system.h"
#include "traces/lottery/run_options.h"

namespace cli {

// The scenarios to which Task::scenario refers, and their scenes.
class Universes {
 public:
  explicit Universes(std::vector<RunOptions> scenarios);

  const std::shared_ptr<const fuzz::Aiming>& aiming() const { return aiming_; }
  traces::Trace draw(const fuzz::Task& task) const;
  runs::PlayedSeed play(const fuzz::Task& task) const;

 private:
  const std::vector<RunOptions> scenarios_;
  std::vector<properties::Scenario> scenes_;
  std::shared_ptr<const fuzz::Aiming> aiming_;
};

// Does what every run would do once for its process, so that forked workers inherit it.
void prepare_workers();

// What a sweep or campaign counts of a run.
runs::Counted counted_of(const properties::Report& report);

// For a plan of the user.
traces::BlindSpots blind_spots_of_plan(const faults::Plan& plan, const properties::Report& report);

}  // namespace cli
