// Decides which thread of a guest runs: the one with the highest priority. The seed draws a
// priority whenever a thread wakes up, and the points at which the running one gets the lowest. Few
// such changes find most races (PCT: Burckhardt et al., ASPLOS 2010). Each system call and each
// operation on a lock is a point.
#pragma once

#include "simnet/guests/kernel/thread.h"

namespace guests::kernel {

class Scheduler {
 public:
  explicit Scheduler(Process& process) : process_(process) {}

  void start();
  void stop() { runs_ = false; }
  void can_run(Thread& thread);
  void put_last(Thread& thread);
  // Returns when it is the thread's turn again.
  void after_call(Thread& thread);
  Thread* running() const { return running_; }
  Counters& counters() { return counters_; }
  // For RDTSC: the steady clock, but never the same twice.
  Duration time_stamp();
  Duration processor_time() const { return processor_time_; }  // a microsecond for each call

 private:
  void run_soon();
  void run();
  Thread* next() const;
  bool must_pause() const;
  void change(Thread& thread);
  std::int64_t draw(std::int64_t bound) const;

  Process& process_;
  bool runs_ = false;
  Counters counters_{};
  Duration latest_stamp_{};
  Thread* running_ = nullptr;
  bool planned_ = false;   // run() is under way, or will be
  bool rivalled_ = false;  // another thread may come before the running one
  std::int64_t lowest_ = 0;
  std::int64_t longest_gap_ = 0;  // between two changes, in points
  Duration processor_time_{};
  Time delayed_until_{};
  Time idle_since_ = kNever;
  long calls_without_rest_ = 0;
};

}  // namespace guests::kernel
