// The traces that a team commits as regression tests.
#pragma once

#include <cstdio>

#include "traces/commands/regression/retry.h"

namespace commands {

struct StoredTrace {
  std::string file;
  Retried now;
};

// Retries each NAME.json in the folder and below it, in the order of their paths, and prints a line
// for each on `out`. It writes no file. Errors: faults::InputError, before any run, if one of them
// is no trace of a failure of this system, unless `is_of_another` tells to skip it.
std::vector<StoredTrace> retry_stored_traces(
    const System& system, const std::string& folder, std::size_t jobs, std::FILE* out,
    const std::function<bool(const faults::Json& scenario)>& is_of_another);

faults::Json json_of(const std::vector<StoredTrace>& traces);

// The command that stores the trace in System::regressions. Empty: there is no such folder, or it
// has a trace of that seed and property with faults at the same sites.
std::string command_to_store(const System& system, const traces::Trace& trace,
                             const std::string& file);

}  // namespace commands
