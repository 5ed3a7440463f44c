// Is loaded into each guest, for what needs no system call on Linux: reading a clock, taking a free
// lock, and the random numbers of the processor.
#include <pthread.h>
#include <sys/auxv.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <unistd.h>

#include "simnet/guests/kernel/shared_page.h"

namespace {

guests::kernel::SharedPage& page() {
  static unsigned long address = 0;
  if (address == 0) {  // other libraries call before a constructor of this one would run
    address = getauxval(guests::kernel::kSharedPageEntry);
  }
  return *reinterpret_cast<guests::kernel::SharedPage*>(address);
}

void let_others_run() {
  if (--page().points_until_change <= 0) {
    syscall(SYS_gettid);
  }
}

}  // namespace

// The C library has second names for these. dlsym() would allocate, and allocators take locks.
#define AROUND_LOCK(name, Lock)                           \
  int libc_##name(Lock* lock);                            \
  asm(".symver libc_" #name ", __" #name "@GLIBC_2.2.5"); \
  int name(Lock* lock) noexcept {                         \
    let_others_run();                                     \
    const int error = libc_##name(lock);                  \
    let_others_run();                                     \
    return error;                                         \
  }

extern "C" {

AROUND_LOCK(pthread_mutex_lock, pthread_mutex_t)
AROUND_LOCK(pthread_mutex_trylock, pthread_mutex_t)
AROUND_LOCK(pthread_mutex_unlock, pthread_mutex_t)
AROUND_LOCK(pthread_rwlock_rdlock, pthread_rwlock_t)
AROUND_LOCK(pthread_rwlock_wrlock, pthread_rwlock_t)
AROUND_LOCK(pthread_rwlock_unlock, pthread_rwlock_t)

// Its holder runs only when this thread lets it.
int pthread_spin_lock(pthread_spinlock_t* lock) noexcept {
  while (pthread_spin_trylock(lock) != 0) {
    sched_yield();
  }
  return 0;
}

int clock_gettime(clockid_t clock, timespec* time) noexcept {
  const bool wall = clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE;
  const bool steady = clock == CLOCK_MONOTONIC || clock == CLOCK_MONOTONIC_COARSE;
  if ((!wall && !steady) || --page().calls_until_pause <= 0) {
    return static_cast<int>(syscall(SYS_clock_gettime, clock, time));
  }
  *time = wall ? page().wall : page().steady;
  return 0;
}

int gettimeofday(timeval* time, void* zone) noexcept {
  if (zone != nullptr || --page().calls_until_pause <= 0) {
    return static_cast<int>(syscall(SYS_gettimeofday, time, zone));
  }
  *time = {page().wall.tv_sec, page().wall.tv_nsec / 1000};
  return 0;
}

// std::random_device::_M_getval() of libstdc++, which would ask the processor.
unsigned _ZNSt13random_device9_M_getvalEv() {
  unsigned number = 0;
  syscall(SYS_getrandom, &number, sizeof number, 0);
  return number;
}

}  // extern "C"
