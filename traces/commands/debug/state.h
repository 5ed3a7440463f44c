// What the debugger asks a paused run (properties/engine/processes/replays.h).
#pragma once

#include <string>

#include "faults/input.h"
#include "properties/engine/trace/live_run.h"

namespace commands::debug {

// A question is [WHAT, HOST, ...]. Lines for people answer "hosts", "tasks" (of all hosts if HOST
// is empty) and "files". "databases" gives the names of the host's SQLite files, as a JSON list.
// ["copy", HOST, PREFIX, FOLDER] writes files (disks.h), and gives the error if there is one.
// guest_command.h has "exec" and "input".
std::string answer(const traces::LiveRun& run, const faults::Json& question);

}  // namespace commands::debug
