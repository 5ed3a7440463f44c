// Clocks, and sleeping.
#include <sys/time.h>
#include <time.h>
#include <unistd.h>

#include "simnet/guests/modules/calls.h"
#include "simnet/guests/modules/real.h"
#include "simnet/guests/times.h"

namespace guests {

void replace_clocks() {}

namespace {

bool is_wall(clockid_t clock) { return clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE; }

std::chrono::nanoseconds read(Process& process, clockid_t clock) {
  const simnet::Time now = process.now();
  const simnet::Clock& own = process.host().clock();
  return is_wall(clock) ? kWallEpoch + now.time_since_epoch() + own.wall_offset(now)
                        : own.steady(now);
}

void sleep_for(Process& process, std::chrono::nanoseconds duration) {
  process.wait_at(&process, process.now() + duration);
}

}  // namespace

simnet::Time when(Process& process, clockid_t clock, const timespec& time) {
  return process.now() + std::max(duration_of(time) - read(process, clock), {});
}

}  // namespace guests

using guests::Process;

extern "C" {

int clock_gettime(clockid_t clock, timespec* time) noexcept {
  Process* process = Process::current();
  if (process == nullptr) {
    return REAL(clock_gettime)(clock, time);
  }
  process->count_call("clock_gettime");
  *time = guests::timespec_of(guests::read(*process, clock));
  return 0;
}
int gettimeofday(timeval* time, void* zone) noexcept {
  Process* process = Process::current();
  if (process == nullptr) {
    return REAL(gettimeofday)(time, zone);
  }
  const timespec now = guests::timespec_of(guests::read(*process, CLOCK_REALTIME));
  *time = {now.tv_sec, now.tv_nsec / 1000};
  return 0;
}
clock_t clock() noexcept {
  Process* process = Process::current();
  if (process == nullptr) {
    return REAL(clock)();
  }
  const timespec now = guests::timespec_of(guests::read(*process, CLOCK_MONOTONIC));
  return now.tv_sec * CLOCKS_PER_SEC + now.tv_nsec / 1000;
}
int timespec_get(timespec* time, int base) noexcept {
  return Process::current() == nullptr ? REAL(timespec_get)(time, base)
                                       : (clock_gettime(CLOCK_REALTIME, time), base);
}
time_t time(time_t* into) noexcept {
  Process* process = Process::current();
  if (process == nullptr) {
    return REAL(time)(into);
  }
  const time_t now = guests::timespec_of(guests::read(*process, CLOCK_REALTIME)).tv_sec;
  if (into != nullptr) {
    *into = now;
  }
  return now;
}

int clock_nanosleep(clockid_t clock, int flags, const timespec* time, timespec* left) {
  Process* process = Process::current();
  if (process == nullptr) {
    return REAL(clock_nanosleep)(clock, flags, time, left);
  }
  const auto duration = guests::duration_of(*time);
  guests::sleep_for(*process, (flags & TIMER_ABSTIME) != 0
                                  ? guests::when(*process, clock, *time) - process->now()
                                  : duration);
  return 0;
}
int nanosleep(const timespec* time, timespec* left) {
  return Process::current() == nullptr ? REAL(nanosleep)(time, left)
                                       : clock_nanosleep(CLOCK_MONOTONIC, 0, time, left);
}
unsigned int sleep(unsigned int seconds) {
  Process* process = Process::current();
  if (process == nullptr) {
    return REAL(sleep)(seconds);
  }
  guests::sleep_for(*process, std::chrono::seconds(seconds));
  return 0;
}
int usleep(useconds_t time) {
  Process* process = Process::current();
  if (process == nullptr) {
    return REAL(usleep)(time);
  }
  guests::sleep_for(*process, std::chrono::microseconds(time));
  return 0;
}

}  // extern "C"
