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

  // Moves a process that was started before the claim to the same processor.
  void share_with(pid_t process) const;

  // Call this once for each turn. Yielding hands the processor over a third faster than sleeping,
  // unless another process wants it too, which would get a whole time slice each time.
  bool may_yield();

 private:
  int choose() const;
  bool take(int processor, int rank) const;

  cpu_set_t allowed_{};
  cpu_set_t chosen_{};
  long latest_tick_ns_ = 0;
  int slowness_ = 0;
  int turns_without_yield_ = 0;
  const int socket_;  // its abstract name is the claim, which so ends with the process
};

}  // namespace guests::kernel
