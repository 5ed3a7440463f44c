// The exit code for how a run has ended.
#pragma once

#include <ranges>

#include "system/input/exit_code.h"
#include "properties/engine/runs/finding.h"

namespace terminal {

using input::ExitCode;
using enum input::ExitCode;

inline int exit_code(fuzz::Kind kind) {
  switch (kind) {
    case fuzz::Kind::safety_violated:
      return kSafetyViolated;
    case fuzz::Kind::liveness_violated:
      return kLivenessViolated;
    case fuzz::Kind::aborted:
    case fuzz::Kind::crashed:
    case fuzz::Kind::hung:
      return kAborted;
    case fuzz::Kind::non_determinism:
      return kNonDeterminism;
    case fuzz::Kind::unsupported:
      return kUnsupported;
  }
  return kInternalError;
}

inline int exit_code(traces::Outcome outcome) {
  const std::optional<fuzz::Kind> kind = fuzz::kind_of(outcome);
  return kind ? exit_code(*kind) : outcome == traces::Outcome::holds ? kHolds : kInterrupted;
}

// The more important of two exit codes: 1 comes first, then 5, 4, 3, 9, 8, then all others.
inline int worse(int a, int b) {
  const auto rank = [](int code) {
    return code == kSafetyViolated     ? 6
           : code == kAborted          ? 5
           : code == kNonDeterminism   ? 4
           : code == kLivenessViolated ? 3
           : code == kInternalError    ? 2
           : code == kUnsupported      ? 1
                                       : 0;
  };
  return rank(a) >= rank(b) ? a : b;
}

// The most important exit code of findings of these kinds.
int worst_exit_code(std::ranges::input_range auto&& kinds) {
  int code = kHolds;
  for (const fuzz::Kind kind : kinds) {
    code = worse(exit_code(kind), code);
  }
  return code;
}

}  // namespace terminal
