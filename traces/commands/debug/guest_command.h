// Runs a command in a guest of a paused run. It runs the world's events itself, so it is only for a
// branch that is thrown away (traces::Replays::begin_branch()).
//
// Messages to the guest's machine are held back, so that the command sees the state at the cursor,
// and not the effect of a request that is on its way. If that machine connects to another one, they
// pass.
#pragma once

#include <optional>
#include <string>

#include "faults/input.h"
#include "properties/engine/trace/live_run.h"

namespace commands::debug {

struct CommandResult {
  std::string output;       // since the last result, as lines without secrets
  std::optional<int> code;  // null: it waits for input
  std::string error;        // why it could not run to its end; empty: it could

  bool operator==(const CommandResult&) const = default;
};

// ["exec", HOST, COMMAND, whether input may follow] starts it with `sh -c`. ["input", HOST, TEXT]
// gives it input, or with null the end of that. Each returns when it ends or waits for input.
std::string answer_of_command(const traces::LiveRun& run, const faults::Json& question);

CommandResult command_result(const std::string& answer);

}  // namespace commands::debug
