// Memory that the kernel shares with the library that it loads into each guest (preload/).
#pragma once

#include <ctime>

namespace guests::kernel {

inline constexpr const char* kPreloadPath = "/proc/drawproof.so";
inline constexpr unsigned long kSharedPageEntry = 0x6472;  // for getauxval(3)

struct SharedPage {
  timespec wall;
  timespec steady;
  // Both count down. At 0 the library makes a system call, so that the kernel can act.
  long calls_until_pause;
  long points_until_change;  // of the running thread
};

}  // namespace guests::kernel
