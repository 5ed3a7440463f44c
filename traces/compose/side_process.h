// A further process in a replica, such as a hook or a test command.
#pragma once

#include "traces/compose/replica.h"
#include "traces/trial/run.h"

namespace compose {

// `failure`: null for exit code 0. It quotes the line that tells why.
using OnSideEnd = std::function<void(int code, const std::optional<Failure>& failure)>;

// What it prints becomes part of the story. Returns a function that kills it.
// Empty: the replica does not run. `on_end` is not called if the replica ends first.
std::function<void()> start_side_process(trial::Run& run, const Replica& replica,
                                         const std::string& title, guests::Started::Command command,
                                         OnSideEnd on_end);

}  // namespace compose
