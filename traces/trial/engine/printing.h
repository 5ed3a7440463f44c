// Prints one run of a setup, for `run --seed` and `replay`.
#pragma once

#include "properties/engine/runs/evidence.h"
#include "traces/commands/replay.h"
#include "traces/trial/engine/playing.h"

namespace trial {

struct Printing {
  commands::Shown shown;
  fuzz::Evidence evidence = {};  // what is known before the run
  // For a command line that replays the run. Both may be empty.
  std::string program = {};
  std::string file = {};
};

// Runs in this process.
commands::Replayed play_and_print(const Setup& setup, Play how, const Printing& printing);

// For commands::Chosen. REQUIRES: `system` is a SetupSystem.
commands::Replayed show_run(const runs::System& system, const commands::Showing& showing);

}  // namespace trial
