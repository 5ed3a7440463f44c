// Makes the runs of several schedules of one group, and plays what they have in common only once.
// One run forks wherever the schedules part, and each fork goes on with some of them.
//
// A run from second 0 defines the result. So a fork only reports a run that has passed, and whoever
// asks makes each other one by itself.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "properties/engine/runs/system.h"

namespace search {

struct PassedRun {
  orders::Record record;
  traces::BlindSpots blind_spots;
};

// Whether a run with this outcome is a counterexample.
bool has_failed(traces::Outcome outcome, const orders::Record& record);

// Returns a text for each schedule. `replay`: with a steering, whose schedule it sets. REQUIRES:
// called in a worker; the system can fork; no schedule is empty.
std::vector<std::string> play_together(const runs::System& system, runs::Replay replay,
                                       const std::vector<exhaustive::Schedule>& schedules);

// Null: that run has failed or died, or was not made.
std::optional<PassedRun> passed_run_in(const std::string& text);

}  // namespace search
