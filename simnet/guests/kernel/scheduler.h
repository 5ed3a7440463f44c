// Decides which thread of a host runs: the one with the highest priority. The seed draws a
// priority whenever a thread wakes up, and the points at which the running one gets the lowest. Few
// such changes find most races (PCT: Burckhardt et al., ASPLOS 2010). Each system call and each
// operation on a lock is a point.
#pragma once

#include "simnet/guests/kernel/thread.h"

namespace guests::kernel {

class Kernel;

class Scheduler {
 public:
  explicit Scheduler(Kernel& kernel) : kernel_(kernel) {}

  void start();
  void stop() { runs_ = false; }
  void add(Thread& thread);
  // How many points lie between two changes of priority.
  void draw_gaps();
  void remove(Thread& thread) { std::erase(threads_, &thread); }
  const std::vector<Thread*>& threads() const { return threads_; }
  void can_run(Thread& thread);
  void run_soon();  // because a process can run again
  void put_last(Thread& thread);
  // Returns when it is the thread's turn again.
  void after_call(Thread& thread);
  std::uint64_t calls() const { return calls_; }
  // Lets the time pass that so many readings of a clock take.
  void count_readings(Process& process, long readings);
  void wait_for_disk(Duration length);
  // Whether a process is paused or a thread stalled. Then others may well wait for it in a loop.
  bool is_held_up_by_a_fault() const;
  Thread* running() const { return running_; }
  Counters& counters();  // for the thread that goes on now
  // For RDTSC: the steady clock, but never the same twice.
  Duration time_stamp();

 private:
  void run();
  Thread* next() const;
  bool must_pause() const;
  void count_points(Thread& thread);
  std::int64_t draw(std::int64_t bound) const;

  Kernel& kernel_;
  std::vector<Thread*> threads_;
  bool runs_ = false;
  Counters counters_{};
  Duration latest_stamp_{};
  Thread* running_ = nullptr;
  bool planned_ = false;   // run() is under way, or will be
  bool rivalled_ = false;  // another thread may come before the running one
  std::int64_t lowest_ = 0;
  std::int64_t longest_gap_ = 0;  // between two changes, in points
  long points_until_change_ = 0;
  long points_until_delay_ = 0;
  long granted_points_ = 0;  // to the running thread
  Time delayed_until_{};
  Time idle_since_ = kNever;
  long calls_without_rest_ = 0;
  std::uint64_t calls_ = 0;
};

}  // namespace guests::kernel
