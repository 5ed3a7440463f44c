// How a system call ends early. What is common, such as EAGAIN, is returned as -errno instead.
#pragma once

#include <cerrno>
#include <string>

namespace guests::kernel {

// It fails as on Linux.
struct Failure {
  int error;
};

inline void require(bool condition, int error) {
  if (!condition) {
    throw Failure{error};
  }
}

// Linux could do it, but it is not simulated, so the run ends without blaming the guest.
struct Refusal {
  std::string how;  // follows the name of the call, such as "with MSG_OOB"; empty: the whole call
};

// A result: a signal has interrupted the call, which begins again if the handler has SA_RESTART.
inline constexpr long kRestart = -512;

}  // namespace guests::kernel
