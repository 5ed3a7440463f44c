#include "simnet/guests/kernel/memory/processor_claim.h"

#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#include <algorithm>
#include <ctime>
#include <string>
#include <utility>

namespace guests::kernel {

ProcessorClaim::ProcessorClaim() : socket_(::socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0)) {
  if (::sched_getaffinity(0, sizeof allowed_, &allowed_) == 0) {
    CPU_SET(choose(), &chosen_);
    share_with(0);
  }
}

void ProcessorClaim::share_with(pid_t process) const {
  ::sched_setaffinity(process, sizeof chosen_, &chosen_);
}

ProcessorClaim::~ProcessorClaim() {
  ::sched_setaffinity(0, sizeof allowed_, &allowed_);
  ::close(socket_);
}

// A turn in which the coarse clock ticks is rare on a processor of one's own.
bool ProcessorClaim::may_yield() {
  constexpr int kPerTick = 8;
  constexpr int kTooSlow = 3 * kPerTick;
  constexpr int kTurnsUntilNextTry = 20'000;
  if (turns_without_yield_ > 0) {
    --turns_without_yield_;
    return false;
  }
  timespec now{};
  ::clock_gettime(CLOCK_MONOTONIC_COARSE, &now);
  const bool has_ticked = std::exchange(latest_tick_ns_, now.tv_nsec) != now.tv_nsec;
  slowness_ = has_ticked ? slowness_ + kPerTick : std::max(slowness_ - 1, 0);
  if (slowness_ > kTooSlow) {
    slowness_ = 0;
    turns_without_yield_ = kTurnsUntilNextTry;
  }
  return true;
}

int ProcessorClaim::choose() const {
  constexpr int kMostOnOne = 16;
  const int present = std::max(::sched_getcpu(), 0);
  for (int rank = 0; rank < kMostOnOne; ++rank) {
    for (int step = 0; step < CPU_SETSIZE; ++step) {
      if (const int processor = (present + step) % CPU_SETSIZE;
          CPU_ISSET(processor, &allowed_) && take(processor, rank)) {
        return processor;
      }
    }
  }
  return present;
}

bool ProcessorClaim::take(int processor, int rank) const {
  const std::string name =
      "drawproof-processor-" + std::to_string(processor) + "-" + std::to_string(rank);
  sockaddr_un address{AF_UNIX, {}};
  name.copy(address.sun_path + 1, name.size());
  return ::bind(socket_, reinterpret_cast<const sockaddr*>(&address), sizeof address) == 0;
}

}  // namespace guests::kernel
