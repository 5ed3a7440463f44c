// Keeps the calling thread, and the processes that it starts, on one processor. The simulator and
// its stubs take turns, and waking a process on another processor takes several times as long.
#pragma once

#include <sched.h>

namespace guests::kernel {

// Simulators on one machine take different processors, as far as there are enough.
class ProcessorClaim {
 public:
  ProcessorClaim();
  ~ProcessorClaim();
  ProcessorClaim(const ProcessorClaim&) = delete;
  ProcessorClaim& operator=(const ProcessorClaim&) = delete;

 private:
  int choose() const;
  bool take(int processor, int rank) const;

  cpu_set_t allowed_{};
  const int socket_;  // its abstract name is the claim, which so ends with the process
};

}  // namespace guests::kernel
