// The traces that a team commits as regression tests.
#pragma once

#include <cstdio>

#include "properties/engine/runs/system.h"
#include "traces/findings/retry.h"

namespace search {

struct StoredTrace {
  std::string file;
  Retried now;
};

struct StoredTraces {
  std::string folder;
  std::string findings;  // the folder that remembers which of them were fixed
  std::size_t jobs = 1;
  std::FILE* out = stdout;
};

// Retries each NAME.json in the folder and below it, in the order of their paths, and prints a line
// for each. It changes nothing there. Errors: faults::InputError, before any run, if one of them is
// no trace of a failure of this system.
std::vector<StoredTrace> retry_stored_traces(const runs::System& system, const StoredTraces& how);

faults::Json json_of(const std::vector<StoredTrace>& traces);

// The command that stores the trace in Project::regressions. Empty: there is no such folder, or it
// has a trace of that seed and property with faults at the same sites.
std::string command_to_store(const runs::System& system, const traces::Trace& trace,
                             const std::string& file);

}  // namespace search
