// Threads, locks and what threads wait for. Only one thread runs at a time (thread.h), so a lock is
// taken already only if its owner waits for something else.
#include <linux/futex.h>
#include <pthread.h>
#include <sched.h>
#include <sys/syscall.h>
#include <sys/sysinfo.h>
#include <unistd.h>

#include <cstdarg>

#include "simnet/guests/modules/calls.h"
#include "simnet/guests/modules/real.h"

namespace guests {

void replace_threads() {}

namespace {

int lock(Process& process, pthread_mutex_t* mutex) {
  int result = ::pthread_mutex_trylock(mutex);
  for (; result == EBUSY; result = ::pthread_mutex_trylock(mutex)) {
    process.wait_at(mutex);
  }
  return result;
}

// ETIMEDOUT when `until` has come.
int wait_for(Process& process, pthread_cond_t* condition, pthread_mutex_t* mutex,
             simnet::Time until = simnet::Time::max()) {
  ::pthread_mutex_unlock(mutex);
  const bool woken = process.wait_at(condition, until);
  lock(process, mutex);
  return woken ? 0 : ETIMEDOUT;
}

// By which the standard library's futures, semaphores and atomic waits sleep.
long futex(Process& process, int* place, int operation, int value, const timespec* timeout) {
  const int command = operation & FUTEX_CMD_MASK;
  if (command == FUTEX_WAKE || command == FUTEX_WAKE_BITSET) {
    return process.wake_at(place, value);
  }
  if (command != FUTEX_WAIT && command != FUTEX_WAIT_BITSET) {
    refuse(process, "futex() with operation " + std::to_string(command));
  }
  if (*static_cast<volatile int*>(place) != value) {
    return told(-EAGAIN);
  }
  simnet::Time until = simnet::Time::max();
  if (timeout != nullptr && command == FUTEX_WAIT) {
    until = process.now() + std::chrono::seconds(timeout->tv_sec) +
            std::chrono::nanoseconds(timeout->tv_nsec);
  } else if (timeout != nullptr) {
    const bool wall = (operation & FUTEX_CLOCK_REALTIME) != 0;
    until = when(process, wall ? CLOCK_REALTIME : CLOCK_MONOTONIC, *timeout);
  }
  return process.wait_at(place, until) ? 0 : told(-ETIMEDOUT);
}

}  // namespace
}  // namespace guests

using guests::Process;

extern "C" {

int pthread_create(pthread_t* handle, const pthread_attr_t* attributes, void* (*start)(void*),
                   void* argument) noexcept {
  Process* process = Process::current();
  if (process == nullptr) {
    return REAL(pthread_create)(handle, attributes, start, argument);
  }
  guests::Thread& thread = process->add_thread([start, argument] { return start(argument); });
  *handle = thread.handle();
  thread.wake();
  return 0;
}
int pthread_join(pthread_t handle, void** result) {
  Process* process = Process::current();
  guests::Thread* thread = process == nullptr ? nullptr : process->find_thread(handle);
  if (thread == nullptr) {
    return REAL(pthread_join)(handle, result);
  }
  while (!thread->ended()) {
    process->wait_at(thread);
  }
  if (result != nullptr) {
    *result = thread->result();
  }
  return 0;  // its handle stays its own, so that no other thread is taken for it
}
int pthread_detach(pthread_t handle) noexcept {
  return Process::current() == nullptr ? REAL(pthread_detach)(handle) : 0;
}
int sched_yield() noexcept {
  Process* process = Process::current();
  if (process == nullptr) {
    return REAL(sched_yield)();
  }
  process->count_call("sched_yield");
  process->wait_at(process, process->now());
  return 0;
}
int get_nprocs() noexcept { return Process::current() == nullptr ? REAL(get_nprocs)() : 2; }

int pthread_mutex_lock(pthread_mutex_t* mutex) noexcept {
  Process* process = Process::current();
  return process == nullptr ? REAL(pthread_mutex_lock)(mutex) : guests::lock(*process, mutex);
}
int pthread_mutex_unlock(pthread_mutex_t* mutex) noexcept {
  const int result = REAL(pthread_mutex_unlock)(mutex);
  if (Process* process = Process::current()) {
    process->wake_at(mutex, 1);
  }
  return result;
}

int pthread_cond_init(pthread_cond_t* condition, const pthread_condattr_t* attributes) noexcept {
  if (Process* process = Process::current(); process != nullptr && attributes != nullptr) {
    ::pthread_condattr_getclock(attributes, &process->condition_clocks()[condition]);
  }
  return REAL(pthread_cond_init)(condition, attributes);
}
int pthread_cond_destroy(pthread_cond_t* condition) noexcept {
  if (Process* process = Process::current()) {
    process->condition_clocks().erase(condition);
    return 0;
  }
  return REAL(pthread_cond_destroy)(condition);
}
int pthread_cond_wait(pthread_cond_t* condition, pthread_mutex_t* mutex) {
  Process* process = Process::current();
  return process == nullptr ? REAL(pthread_cond_wait)(condition, mutex)
                            : guests::wait_for(*process, condition, mutex);
}
int pthread_cond_clockwait(pthread_cond_t* condition, pthread_mutex_t* mutex, clockid_t clock,
                           const timespec* time) {
  Process* process = Process::current();
  return process == nullptr
             ? REAL(pthread_cond_clockwait)(condition, mutex, clock, time)
             : guests::wait_for(*process, condition, mutex, guests::when(*process, clock, *time));
}
int pthread_cond_timedwait(pthread_cond_t* condition, pthread_mutex_t* mutex,
                           const timespec* time) {
  Process* process = Process::current();
  if (process == nullptr) {
    return REAL(pthread_cond_timedwait)(condition, mutex, time);
  }
  const auto& clocks = process->condition_clocks();
  const auto clock = clocks.find(condition);
  return pthread_cond_clockwait(condition, mutex,
                                clock == clocks.end() ? CLOCK_REALTIME : clock->second, time);
}
int pthread_cond_signal(pthread_cond_t* condition) noexcept {
  Process* process = Process::current();
  return process == nullptr ? REAL(pthread_cond_signal)(condition)
                            : (process->wake_at(condition, 1), 0);
}
int pthread_cond_broadcast(pthread_cond_t* condition) noexcept {
  Process* process = Process::current();
  return process == nullptr ? REAL(pthread_cond_broadcast)(condition)
                            : (process->wake_at(condition, INT32_MAX), 0);
}

long syscall(long number, ...) noexcept {
  va_list list;
  va_start(list, number);
  const long a = va_arg(list, long);
  const long b = va_arg(list, long);
  const long c = va_arg(list, long);
  const long d = va_arg(list, long);
  const long e = va_arg(list, long);
  const long f = va_arg(list, long);
  va_end(list);
  Process* process = Process::current();
  if (process == nullptr) {
    return REAL(syscall)(number, a, b, c, d, e, f);
  }
  switch (number) {
    case SYS_futex:
      return guests::futex(*process, reinterpret_cast<int*>(a), static_cast<int>(b),
                           static_cast<int>(c), reinterpret_cast<const timespec*>(d));
    case SYS_getrandom:
      process->fill_random(reinterpret_cast<void*>(a), static_cast<std::size_t>(b));
      return b;
    case SYS_clock_gettime:
      return ::clock_gettime(static_cast<clockid_t>(a), reinterpret_cast<timespec*>(b));
    case SYS_getpid:
      return ::getpid();
    case SYS_gettid:
      return process->number_of(*guests::Thread::current());
    default:
      guests::refuse(*process, "syscall(" + std::to_string(number) + ")");
  }
}

}  // extern "C"
