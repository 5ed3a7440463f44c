// These are facts of pthreads(7) and what C++ builds on it. The order of waking is left out.
#include <semaphore.h>

#include <condition_variable>
#include <mutex>
#include <shared_mutex>

#include "tests/simnet/facts/facts.h"

namespace facts {
namespace {

constexpr std::chrono::milliseconds kBriefly(2);
constexpr std::chrono::milliseconds kPatiently(kPatience_ms);

template <class Action>
void in_four_threads(Action act) {
  std::jthread threads[4];
  for (std::jthread& thread : threads) {
    thread = std::jthread(act);
  }
}

void timed_mutexes() {
  std::timed_mutex mutex;
  mutex.lock();
  std::thread([&] {
    say_whether("timed mutex, held", mutex.try_lock_for(kBriefly));
    say_whether("timed mutex, held, wall clock",
                mutex.try_lock_until(std::chrono::system_clock::now() + kBriefly));
  }).join();
  const std::jthread other(
      [&] { say_whether("timed mutex, freed", std::unique_lock(mutex, kPatiently).owns_lock()); });
  nap();
  mutex.unlock();
}

void semaphores() {
  sem_t semaphore;
  sem_init(&semaphore, 0, 0);
  const timespec until = in_ms(2);
  say("sem_trywait", sem_trywait(&semaphore));
  say("sem_timedwait", sem_timedwait(&semaphore, &until));
  const auto poster = soon([&] { sem_post(&semaphore); });
  say("sem_wait", sem_wait(&semaphore));
}

void contended_once() {
  std::once_flag once;
  int calls = 0;
  std::atomic<int> saw_it = 0;
  in_four_threads([&] {
    std::call_once(once, [&] {
      nap();
      ++calls;
    });
    saw_it += calls;
  });
  say("call_once, calls", calls);
  say("call_once, threads that saw it", saw_it);
}

void contended_shared_mutex() {
  std::shared_mutex mutex;
  pthread_barrier_t all;
  pthread_barrier_init(&all, nullptr, 4);
  std::atomic<int> leaders = 0;
  int sum = 0;
  in_four_threads([&] {
    mutex.lock_shared();
    leaders += pthread_barrier_wait(&all) != 0 ? 1 : 0;
    mutex.unlock_shared();
    const std::lock_guard alone(mutex);
    const int before = sum;
    nap();
    sum = before + 1;
  });
  say("readers meet at a barrier, leaders", leaders);
  say("shared_mutex, sum of the writers", sum);
}

void conditions() {
  std::mutex mutex;
  std::condition_variable changed;
  int arrived = 0;
  in_four_threads([&] {
    std::unique_lock lock(mutex);
    ++arrived;
    changed.notify_all();
    changed.wait_until(lock, std::chrono::steady_clock::time_point::max(),
                       [&] { return arrived == 4; });
  });
  say("notify_all", arrived);
  std::unique_lock lock(mutex);
  say_whether("a condition that never holds",
              changed.wait_for(lock, kBriefly, [] { return false; }));
}

void waiting_for_atomics() {
  std::atomic<int> step = 0;
  auto other = soon([&] {
    step = 1;
    step.notify_all();
  });
  step.wait(0);
  say("atomic wait", step);
  other = soon([&] { step = 2; });
  while (step != 2) {
    sched_yield();
  }
  say("yielding to a sleeper", step);
}

struct Victim {
  void (*wait)();
  std::mutex held{};
};

void* wait_as_victim(void* raw) {
  Victim& victim = *static_cast<Victim*>(raw);
  const std::lock_guard lock(victim.held);
  victim.wait();
  return nullptr;
}

void say_cancelled(const char* what, void (*wait)()) {
  Victim victim{wait};
  pthread_t thread;
  pthread_create(&thread, nullptr, wait_as_victim, &victim);
  nap();
  pthread_cancel(thread);
  void* result = nullptr;
  pthread_join(thread, &result);
  say_whether(what, result == PTHREAD_CANCELED &&
                        std::unique_lock(victim.held, std::try_to_lock).owns_lock());
}

void cancellations() {
  say_cancelled("pthread_cancel unwinds read", [] { take(pipe_ends().near); });
  say_cancelled("pthread_cancel unwinds sleep", [] { sleep(1000); });
  say_cancelled("pthread_cancel unwinds sem_wait", [] {
    sem_t never;
    sem_init(&never, 0, 0);
    sem_wait(&never);
  });
}

void other_threads() {
  std::mutex gate;
  gate.lock();
  std::thread other([&] { const std::lock_guard passed(gate); });
  const timespec until = in_ms(2);
  say_error("pthread_timedjoin_np", pthread_timedjoin_np(other.native_handle(), nullptr, &until));
  say_error("naming oneself", pthread_setname_np(pthread_self(), "chief"));
  say_error("naming another thread", pthread_setname_np(other.native_handle(), "worker"));
  say_whether("the first thread has the id of the process", gettid() == getpid());
  gate.unlock();
  other.join();
}

void robust_mutex() {
  pthread_mutexattr_t kind;
  pthread_mutexattr_init(&kind);
  pthread_mutexattr_setrobust(&kind, PTHREAD_MUTEX_ROBUST);
  static pthread_mutex_t mutex;
  say_error("robust mutex, init", pthread_mutex_init(&mutex, &kind));
  std::thread([] { pthread_mutex_lock(&mutex); }).join();
  say_error("robust mutex, its owner has ended", pthread_mutex_trylock(&mutex));
}

}  // namespace

void tell_threads() {
  timed_mutexes();
  semaphores();
  contended_once();
  contended_shared_mutex();
  conditions();
  waiting_for_atomics();
  cancellations();
  other_threads();
  robust_mutex();
}

}  // namespace facts
