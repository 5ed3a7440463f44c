// Prints one run of a trial, for `run --seed` and `replay`.
#pragma once

#include <string>

#include "traces/commands/replay.h"
#include "traces/trial/play.h"

namespace trial {

// Runs in this process. `program` and `file` are for a command line that replays the run.
commands::Replayed play_and_print(const Trial& trial, Play how, const commands::Shown& shown,
                                  const std::string& program, const std::string& file);

}  // namespace trial
