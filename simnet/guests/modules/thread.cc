#include "simnet/guests/modules/thread.h"

#include <sys/mman.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <cerrno>
#include <climits>
#include <cstdio>
#include <cstdlib>
#include <ctime>
#include <utility>

#include "simnet/guests/modules/process.h"
#include "simnet/guests/modules/real.h"

namespace guests {
namespace {

constexpr std::size_t kStack_bytes = std::size_t{8} << 20;  // as the main thread has on Linux
constexpr int kAgain_ms = 10;  // between two signals to a guest that computes for too long
constexpr std::size_t kSignalStack_bytes = std::size_t{1} << 17;
constexpr std::size_t kGuard_bytes = std::size_t{1} << 16;
constexpr std::uintptr_t kStacks = 0x1000'0000'0000;  // where the system places nothing by itself

// A new stack, at an address that depends only on how many there were before. So the addresses of
// local variables and pthread_self(3) are the same in every run, and programs such as OpenSSL that
// use them as random numbers change nothing.
void* new_stack() {
  static std::uintptr_t next = kStacks;
  void* stack = REAL(mmap)(
      reinterpret_cast<void*>(next), kStack_bytes, PROT_READ | PROT_WRITE,
      MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE | MAP_STACK | MAP_FIXED_NOREPLACE, -1, 0);
  if (stack == MAP_FAILED) {
    std::fprintf(stderr, "guests: the system has no memory for another thread\n");
    std::abort();
  }
  next += kStack_bytes + kGuard_bytes;
  return stack;
}

thread_local Thread* own = nullptr;

void take(sem_t& baton) {
  while (::sem_wait(&baton) != 0 && errno == EINTR) {
  }
}

// False: it took too long.
bool take_in_time(sem_t& baton, int patience_ms) {
  timespec until{};
  REAL(clock_gettime)(CLOCK_MONOTONIC, &until);
  constexpr long kSecond_ns = 1'000'000'000;
  until.tv_sec += patience_ms / 1000;
  until.tv_nsec += patience_ms % 1000 * 1'000'000L;
  until.tv_sec += until.tv_nsec / kSecond_ns;
  until.tv_nsec %= kSecond_ns;
  int result = 0;
  while ((result = ::sem_clockwait(&baton, CLOCK_MONOTONIC, &until)) != 0 && errno == EINTR) {
  }
  return result == 0;
}

}  // namespace

Thread* Thread::current() { return own; }

Thread::Outside::Outside() : guest_(std::exchange(own, nullptr)) {}
Thread::Outside::~Outside() { own = guest_; }

Thread::Thread(Process& process, std::function<void*()> body)
    : process_(process), body_(std::move(body)) {
  ::sem_init(&go_, 0, 0);
  ::sem_init(&back_, 0, 0);
  pthread_attr_t attributes;
  ::pthread_attr_init(&attributes);
  ::pthread_attr_setstack(&attributes, new_stack(), kStack_bytes);
  if (REAL(pthread_create)(&handle_, &attributes, &Thread::start, this) != 0) {
    std::fprintf(stderr, "guests: the system has no more threads\n");
    std::abort();
  }
  ::pthread_attr_destroy(&attributes);
}

// The destructor of this key is the last thing that a thread does. Those of thread-local variables
// come first. Those of other keys come in rounds, so end() asks to be called again until the last
// round.
pthread_key_t Thread::last_words() {
  static const pthread_key_t key = [] {
    pthread_key_t made{};
    ::pthread_key_create(&made, [](void* thread) { static_cast<Thread*>(thread)->end(); });
    return made;
  }();
  return key;
}

void* Thread::start(void* self) {
  auto* thread = static_cast<Thread*>(self);
  thread->real_id_ = ::gettid();
  take(thread->go_);
  if (thread->abandoned_) {
    return nullptr;
  }
  // For the signal of a stack that is full.
  stack_t for_signals{};
  for_signals.ss_sp = REAL(mmap)(nullptr, kSignalStack_bytes, PROT_READ | PROT_WRITE,
                                 MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0);
  for_signals.ss_size = kSignalStack_bytes;
  ::sigaltstack(&for_signals, nullptr);
  own = thread;
  ::pthread_setspecific(last_words(), thread);
  thread->result_ = thread->body_();
  return nullptr;
}

// Patience is the thread's processor time, so a busy machine kills no guest. Nearly every turn is
// over at once and needs no timer. The guest dies of the signal in a moment when that is possible.
void Thread::await_return() {
  do {
    if (take_in_time(back_, kAgain_ms)) {
      return;
    }
  } while (real_id_ == 0);
  sigevent event{};
  event.sigev_notify = SIGEV_THREAD_ID;
  event.sigev_signo = kTooLong;
  event._sigev_un._tid = real_id_;
  clockid_t clock{};
  timer_t timer{};
  const bool timed =
      ::pthread_getcpuclockid(handle_, &clock) == 0 && ::timer_create(clock, &event, &timer) == 0;
  if (timed) {
    const itimerspec patience{{0, kAgain_ms * 1'000'000L}, {process_.program().patience_s, 1}};
    ::timer_settime(timer, 0, &patience, nullptr);
  }
  take(back_);
  if (timed) {
    ::timer_delete(timer);
  }
}

void Thread::run() {
  waiting_ = false;
  process_.enter();
  ::sem_post(&go_);
  await_return();
  process_.leave();
  if (ended_) {
    process_.thread_ended(*this);
  }
}

void Thread::end() {
  if (++rounds_ < PTHREAD_DESTRUCTOR_ITERATIONS) {
    ::pthread_setspecific(last_words(), this);
    return;
  }
  ended_ = true;
  ::sem_post(&back_);
}

void Thread::abandon() {
  if (!ended_ && !abandoned_) {
    abandoned_ = true;
    ::sem_post(&go_);
    REAL(pthread_detach)(handle_);
  }
}

void Thread::hand_back() {
  ::sem_post(&back_);
  take(go_);
  if (abandoned_) {
    own = nullptr;  // from here on this thread runs beside the others
    ::syscall(SYS_exit, 0);
  }
}

bool Thread::wait(simnet::Time until) {
  waiting_ = true;
  woken_ = false;
  const std::uint64_t wait = ++waits_;
  if (until != simnet::Time::max()) {
    process_.at(until, [this, wait] { resume(wait, false); });
  }
  hand_back();
  return woken_;
}

void Thread::wait_for_ever() {
  ++waits_;
  waiting_ = false;
  for (;;) {
    hand_back();
  }
}

void Thread::resume(std::uint64_t wait, bool woken) {
  if (waits_ == wait && !ended_ && !abandoned_ && (waiting_ || woken)) {
    woken_ = woken;
    run();
  }
}

void Thread::wake() {
  if (std::exchange(waiting_, false)) {
    process_.soon([this, wait = waits_] { resume(wait, true); });
  }
}

}  // namespace guests
