// A thread of a guest (docs/reference/guests.md). It is a thread of the operating system, so it has
// a stack and thread-local variables of its own, but only one runs at a time: either the one that
// runs the world or one guest. A guest runs until it waits for something that is simulated.
#pragma once

#include <pthread.h>
#include <semaphore.h>
#include <signal.h>

#include <atomic>
#include <cstdint>
#include <functional>

#include "simnet/time.h"

namespace guests {

class Process;

class Thread {
 public:
  // Begins with the first run() or wake(). `body` returns what pthread_join(3) is told. REQUIRES:
  // the process lives until the thread has ended or was abandoned.
  Thread(Process& process, std::function<void*()> body);
  Thread(const Thread&) = delete;
  Thread& operator=(const Thread&) = delete;

  // The guest's thread that calls this; null in the world's own thread, and in all others.
  static Thread* current();

  // While it exists, the calling thread is no guest: what it calls happens for real. For functions
  // of the world that a guest's calls lead to.
  class Outside {
   public:
    Outside();
    ~Outside();
    Outside(const Outside&) = delete;
    Outside& operator=(const Outside&) = delete;

   private:
    Thread* const guest_;
  };

  // A guest that computes for longer than Program::patience_s gets this signal.
  static constexpr int kTooLong = SIGXCPU;

  Process& process() const { return process_; }
  pthread_t handle() const { return handle_; }
  bool ended() const { return ended_; }
  void* result() const { return result_; }  // once it has ended

  // The following two are for tasks of the world. run() returns when the thread waits or has ended.
  void run();
  // The process has died: the thread never runs again, and not even destructors run. The memory of
  // its stack is lost.
  void abandon();

  // For the thread itself: returns after wake(), or at `until`, and says whether it was woken.
  bool wait(simnet::Time until = simnet::Time::max());
  [[noreturn]] void wait_for_ever();
  // Lets a waiting thread go on, as an event of its own.
  void wake();

 private:
  static pthread_key_t last_words();
  static void* start(void* self);
  void await_return();
  void end();
  void hand_back();
  void resume(std::uint64_t wait, bool woken);

  Process& process_;
  std::function<void*()> body_;
  void* result_ = nullptr;
  pthread_t handle_{};
  sem_t go_{};
  sem_t back_{};
  int rounds_ = 0;  // of destructors, when it ends
  std::uint64_t waits_ = 0;
  bool waiting_ = true;
  bool woken_ = false;
  bool ended_ = false;
  bool abandoned_ = false;
  std::atomic<pid_t> real_id_ = 0;  // 0: the thread has not begun
};

}  // namespace guests
