#include "properties/engine/processes/machine.h"

#include <sched.h>

#include <algorithm>
#include <chrono>
#include <thread>
#include <vector>

#include "properties/engine/processes/hang_watch.h"
#include "properties/engine/processes/cgroup.h"

namespace terminal {

std::size_t processors() {
  std::vector<cpu_set_t> mask(64);  // a single set is too small for more than 1,024 processors
  const std::size_t bytes = mask.size() * sizeof(cpu_set_t);
  const std::size_t allowed = sched_getaffinity(0, bytes, mask.data()) == 0
                                  ? static_cast<std::size_t>(CPU_COUNT_S(bytes, mask.data()))
                                  : std::thread::hardware_concurrency();
  return std::max<std::size_t>(1, std::min(allowed, cgroup_processors().value_or(allowed)));
}

std::int64_t monotonic_us() {
  return std::chrono::duration_cast<std::chrono::microseconds>(
             std::chrono::steady_clock::now().time_since_epoch())
      .count();
}

std::int64_t unix_s() {
  const auto now = std::chrono::system_clock::now().time_since_epoch();
  return std::chrono::duration_cast<std::chrono::seconds>(now).count();
}

std::int64_t processor_us(pid_t process) { return traces::processor_us_of(process); }

}  // namespace terminal
