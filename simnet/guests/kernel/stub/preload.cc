// Is loaded into each guest that uses glibc, for what needs no system call on Linux: taking a free
// lock, and the random numbers of the processor.
#include <pthread.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "simnet/guests/kernel/stub/channel.h"

namespace {

void let_others_run() {
  if (--guests::kernel::own_channel().counters.points_until_change <= 0) {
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

// std::random_device::_M_getval() of libstdc++, which would ask the processor.
unsigned _ZNSt13random_device9_M_getvalEv() {
  unsigned number = 0;
  syscall(SYS_getrandom, &number, sizeof number, 0);
  return number;
}

}  // extern "C"
