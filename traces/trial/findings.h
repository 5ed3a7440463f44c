// What to do about the failure of a run: make it small, say what led to it, draw it.
#pragma once

#include <functional>
#include <optional>
#include <string>

#include "properties/engine/trace/trace.h"
#include "traces/trial/trial.h"

namespace trial {

struct Smaller {
  traces::Trace trace;
  std::size_t runs = 0;
  bool whole = true;  // false: the budget ended before everything was tried
};

// The smallest trace with the same failure that was found within `budget_s` of processor time
// for each job. Null: the trace does not fail any more.
std::optional<Smaller> make_small(const Trial& trial, const traces::Trace& trace, double budget_s,
                                  std::size_t jobs, const std::function<bool()>& interrupted);

// The trace without the faults that its failure does not need.
traces::Trace with_needed_faults(const Trial& trial, const traces::Trace& trace);

// What led to the failure, in a few lines for a terminal. It names faults only if each one of the
// trace is needed. Empty: the run died.
std::string explain(const Trial& trial, const traces::Trace& trace, std::size_t width, bool colour);

// The run as a page for a browser (traces/view). `reproduce`: the command line that runs the trace
// again. Empty: the run died.
std::string page(const Trial& trial, const traces::Trace& trace, const std::string& reproduce);

}  // namespace trial
