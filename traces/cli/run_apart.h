// Runs a recipe in a process of its own, so that a run that crashes or hangs ends nothing else.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>

#include "traces/apart.h"
#include "traces/trace.h"

namespace cli {

struct ApartOptions {
  // End the run as soon as a safety property is violated. The rest of the run cannot change which
  // property was violated first.
  bool stop_when_unsafe = false;
  bool heeds_interrupts = true;  // Ctrl-C ends the run early, also if it came before the start
  unsigned limit_s = 0;          // the run is killed after this processor time; 0: no limit
  // From this virtual second on, the run makes other random choices (simnet::Tape::turn).
  std::int64_t turn_at_s = 0;
  std::uint64_t future = 0;  // 0: it does not
};

// The work of running the recipe of `trace`, for traces::Apart. It returns the text of the trace,
// with its verdict. Errors: faults::InputError if the recipe is invalid.
std::function<std::string()> run_of(const traces::Trace& trace, const ApartOptions& options);

class RunApart {
 public:
  // Starts to run the recipe of `trace`. REQUIRES: this process has never made a universe.
  // Errors: faults::InputError if the recipe is invalid, std::runtime_error if the system cannot
  // start a process.
  RunApart(const traces::Trace& trace, const ApartOptions& options);

  // Waits for the end of the run and returns its trace, with its verdict. Null: the process crashed
  // or was killed. REQUIRES: called only once.
  std::optional<traces::Trace> wait();

 private:
  traces::Apart process_;
};

}  // namespace cli
