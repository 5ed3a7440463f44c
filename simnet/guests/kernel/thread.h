// One thread of a guest: it runs its program until the next system call, which the kernel then
// carries out on the thread's fiber.
#pragma once

#include "simnet/guests/kernel/fiber.h"
#include "simnet/guests/kernel/memory/stub.h"
#include "simnet/guests/kernel/signals.h"

namespace guests::kernel {

class Thread {
 public:
  static constexpr std::size_t kLongestName = 15;

  Thread(Process& owner, int number, const Registers& first);
  ~Thread();

  // Waits until `attempt` returns something else than -EAGAIN, and returns that. It is called at
  // once and after each wake(). Otherwise: `late` at `until`, or `interrupted` for a signal.
  template <class Attempt>
  long retry(Time until, long late, long interrupted, Attempt attempt) {
    for (;;) {
      if (const long result = attempt(); result != -EAGAIN) {
        return result;
      }
      if (has_signal()) {
        return interrupted;
      }
      if (!wait(until)) {
        return late;
      }
      if (is_killed()) {  // so it takes nothing from others any more
        return interrupted;
      }
    }
  }
  // The same for the calls that fail with EINTR also when the process was stopped and has
  // continued, without any handler: signal(7) lists them.
  long retry_unless_stopped(Time until, long late, const std::function<long()>& attempt);
  // The same, without a time-out, for what only another thread of the host can bring about.
  long retry_for_thread(const std::function<long()>& attempt);
  // The same for a call on a file, with its O_NONBLOCK and its time-out.
  long retry_on(OpenFile& file, Events event, bool may_wait, const std::function<long()>& attempt);
  std::function<void(Events)> waker(Events wanted);
  // False: that time has come already.
  bool wait(Time until);
  void wait_unless_killed(Time until, const std::function<bool()>& is_over);
  // Suspends the thread for a fault. `until` is polled, because the fault may end early.
  void stall_until(const std::function<Time()>& until);
  void wake();
  // Lets the scheduler choose who runs.
  void yield();
  [[noreturn]] void end();

  // For the kernel.
  void continued();
  void run() { fiber_.resume(); }
  bool can_run() const;
  bool has_ended() const { return ended_; }
  // The system call that it is in, and its functions.
  std::string whereabouts() const;

  Process& process;
  int id;
  Registers registers;
  ThreadSignals signals;
  std::string name;
  Address cleared_at_end = 0;
  Address robust_locks = 0;
  std::int64_t priority = 0;
  long call = -1;                 // the latest
  bool waits_for_thread = false;  // of its host, without a time-out
  bool is_stalled = false;

 private:
  void live();
  Trap take_turn(Counters& counters);
  void wait_while_spinning();
  void carry_out_call(const siginfo_t& trap);
  bool handle_fault(const siginfo_t& fault);
  bool has_signal() const;
  bool is_killed() const;

  Duration spun_{};  // how long it has been in one spin loop; 0: it is in none
  bool waits_ = false;
  bool ended_ = false;
  bool minds_stops_ = false;
  bool was_stopped_ = false;
  Timer alarm_;
  Fiber fiber_;
};

}  // namespace guests::kernel
