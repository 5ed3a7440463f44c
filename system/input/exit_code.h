// The exit codes of all programs of this project.
#pragma once

namespace input {

// NOLINTNEXTLINE(performance-enum-size): main() returns it
enum ExitCode : int {
  kHolds = 0,
  kSafetyViolated = 1,
  kUsage = 2,
  kLivenessViolated = 3,
  kNonDeterminism = 4,
  kAborted = 5,
  kInconclusive = 6,  // nothing has failed, but the test could not have failed or was not evaluated
  kQuotaMissed = 7,   // everything holds, but a sweep reached some probe less often than required
  kUnsupported = 8,   // a guest needs what is not simulated
  kInternalError = 9,  // of drawproof or of the machine on which it runs, so there is no verdict
  kInterrupted = 130,  // as shells report SIGINT
};

}  // namespace input
