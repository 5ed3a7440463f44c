// The vdso(7) of each guest. It reads the simulated clocks without a turn of the simulator.
#include <sys/time.h>

#include "simnet/guests/kernel/stub/channel.h"
#include "simnet/guests/kernel/stub/system_call.h"

using namespace guests::kernel;

namespace {

// Reading a clock counts as a call, so that a busy wait ends.
bool needs_kernel() {
  Counters& counters = own_channel().counters;
  return --counters.calls_until_pause <= 0 || counters.readings >= Counters::kMostReadings;
}

timespec take_reading(bool of_wall) {
  constexpr long kSecond_ns = 1'000'000'000;
  Counters& counters = own_channel().counters;
  const long passed_ns = ++counters.readings * Counters::kReading_ns;
  const timespec& begin = of_wall ? counters.wall : counters.steady;
  const long ns = begin.tv_nsec + (of_wall && counters.is_wall_frozen ? 0 : passed_ns);
  return {begin.tv_sec + ns / kSecond_ns, ns % kSecond_ns};
}

}  // namespace

extern "C" {

long __vdso_clock_gettime(clockid_t clock, timespec* time) {
  const bool wall = clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE;
  const bool steady = clock == CLOCK_MONOTONIC || clock == CLOCK_MONOTONIC_COARSE ||
                      clock == CLOCK_MONOTONIC_RAW || clock == CLOCK_BOOTTIME;
  if ((!wall && !steady) || needs_kernel()) {
    return system_call(SYS_clock_gettime, {static_cast<std::uintptr_t>(clock), address_of(time)});
  }
  *time = take_reading(wall);
  return 0;
}

long __vdso_gettimeofday(timeval* time, void* zone) {
  if (time == nullptr || zone != nullptr || needs_kernel()) {
    return system_call(SYS_gettimeofday, {address_of(time), address_of(zone)});
  }
  const timespec wall = take_reading(true);
  *time = {wall.tv_sec, wall.tv_nsec / 1000};
  return 0;
}

long __vdso_time(time_t* time) {
  if (needs_kernel()) {
    return system_call(SYS_time, {address_of(time)});
  }
  const time_t now = take_reading(true).tv_sec;
  return time == nullptr ? now : *time = now;
}

long __vdso_getcpu(unsigned* processor, unsigned* node) {
  for (unsigned* const each : {processor, node}) {
    if (each != nullptr) {
      *each = 0;
    }
  }
  return 0;
}

}  // extern "C"
