// The exit codes of the program.
#pragma once

#include "properties/lottery/universe/universe.h"
#include "properties/engine/runs/exit_code.h"

namespace cli {

using enum terminal::ExitCode;
using terminal::exit_code;
using terminal::worse;

inline traces::Outcome outcome_of(properties::Verdict verdict) {
  using enum properties::Verdict;
  return verdict == holds               ? traces::Outcome::holds
         : verdict == safety_violated   ? traces::Outcome::safety_violated
         : verdict == liveness_violated ? traces::Outcome::liveness_violated
         : verdict == aborted           ? traces::Outcome::aborted
                                        : traces::Outcome::interrupted;
}
inline int exit_code(properties::Verdict verdict) { return exit_code(outcome_of(verdict)); }

}  // namespace cli
