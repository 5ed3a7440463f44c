// The commands of a trial's program that take a trace.
#pragma once

#include <string>

#include "traces/commands/system.h"
#include "traces/trial/failures.h"
#include "traces/trial/program.h"
#include "traces/trial/trial.h"

namespace trial {

struct TraceOptions {
  std::string trace;   // the file
  std::string output;  // empty: a file beside the trace
  std::string format;  // for `export`
  Shown shown;         // for `replay` and `export`
};

// Each returns the exit code. Errors: faults::InputError.
int replay(const Trial& trial, const TraceOptions& options, const Keeping& keeping);
int explain(const Trial& trial, const TraceOptions& options, const Keeping& keeping);
int shrink(const Trial& trial, const TraceOptions& options, const Keeping& keeping);
int view(const Trial& trial, const TraceOptions& options, const Keeping& keeping);
int export_run(const Trial& trial, const TraceOptions& options, const Keeping& keeping);

traces::Trace read_trace(const Trial& trial, const std::string& file);
// For the commands that every program has. Ownership: the trial outlives it.
std::unique_ptr<commands::System> system_of(const Trial& trial, const std::string& called_as);

}  // namespace trial
