// Decides whether the failure of a trace is gone after the program was edited.
//
// The trace may hold only because its faults now strike other calls, or none. So they are aimed
// again, and the runs near it are tried (neighbours.h). It is "fixed" only if each fault has taken
// effect at a call. Nothing tells what a fault at a fixed time has met before the edit.
//
// Limit: "fixed" is about these runs. The mistake may still show under another fault.
#pragma once

#include "properties/engine/runs/system.h"

namespace search {

struct Retried {
  enum class Result : std::uint8_t { fails, fixed, not_reproduced, interrupted };

  Result result = Result::interrupted;
  // The run that fails, or else the one with the faults aimed again. If it could not be made: the
  // trace as it was.
  traces::Trace trace;
  std::string why;  // what was changed to make it fail, or what was tried; may be empty
  // Not empty: the runs near it have held. It describes the calls that its faults have met.
  std::string fingerprint = {};

  // Such as "fixed: the faults struck and it holds, also in 20 runs near it".
  std::string words() const;
  // For JSON, as `fuzz` has it.
  const char* status() const;
};

// `jobs`: how many runs it makes at the same time, which changes no result. `fingerprint`: of an
// earlier retry. While that stays the same, the runs near the trace are not made again.
// REQUIRES: the verdict of the trace is a failure.
Retried retry(const runs::System& system, const traces::Trace& trace, std::size_t jobs,
              const std::string& fingerprint = {});

}  // namespace search
