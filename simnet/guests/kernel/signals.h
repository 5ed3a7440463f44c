// The signals of a process, as signal(7) describes them.
#pragma once

#include <signal.h>

#include <array>
#include <map>
#include <optional>
#include <utility>

#include "simnet/guests/kernel/files/open_file.h"

namespace guests::kernel {

class Process;
class Thread;

using SignalSet = std::uint64_t;
constexpr SignalSet set_of(int signal) { return SignalSet{1} << (signal - 1); }

// `sender`: null for the kernel or init.
siginfo_t signal_from(const Process* sender, int signal, int code = SI_USER);

// As rt_sigaction(2) takes it.
struct SignalAction {
  sighandler_t handler = SIG_DFL;
  unsigned long flags = 0;
  void* restorer = nullptr;
  SignalSet mask = 0;
};

struct ThreadSignals {
  void block(SignalSet set) { blocked = set & ~(set_of(SIGKILL) | set_of(SIGSTOP)); }
  // For the call that is under way. Null: nothing changes.
  void block_meanwhile(const SignalSet* set);

  bool is_on_stack(greg_t place) const {
    return stack.ss_flags != SS_DISABLE &&
           static_cast<std::uintptr_t>(place) - reinterpret_cast<std::uintptr_t>(stack.ss_sp) <
               stack.ss_size;
  }
  // Without the padding of `stack`, which has bytes of the simulator.
  stack_t shown_stack() const;
  void block_as_before() { block(std::exchange(blocked_afterwards, {}).value_or(blocked)); }

  SignalSet blocked = 0;
  std::optional<SignalSet> blocked_afterwards = {};
  std::vector<siginfo_t> pending = {};
  stack_t stack{nullptr, SS_DISABLE, 0};
};

class Signals {
 public:
  explicit Signals(Process& process) : process_(process) {}

  // Errors: EINVAL.
  SignalAction& action(int signal);
  // `to`: null for any thread.
  void send(const siginfo_t& signal, Thread* to = nullptr);
  bool is_killed() const { return is_killed_; }  // SIGKILL has come
  void inherit(const Signals& parent) { actions_ = parent.actions_; }
  void forget_handlers();
  void forget_if_ignored(int signal);
  SignalSet pending(const Thread& thread) const;
  // Those of them that interrupt this thread. As on Linux, a handler for a signal to the process
  // runs in the first thread that does not block it.
  SignalSet deliverable(const Thread& thread);
  void wake_takers();  // because a thread has blocked a signal, or has ended
  std::optional<siginfo_t> take(Thread& thread, SignalSet wanted);
  // Before the thread goes on in its program. `call`: the number of the one that has returned
  // kRestart, or -1.
  void deliver(Thread& thread, long call = -1);
  // Lets the thread enter the handler, or ends the process.
  void act(Thread& thread, const siginfo_t& signal);
  // rt_sigreturn(2).
  long resume(Thread& thread);

  std::map<int, int> overruns;  // of the latest signal that was taken, by timer

 private:
  bool is_ignored(int signal);
  bool stops(int signal);

  Process& process_;
  std::array<SignalAction, 64> actions_;
  std::vector<siginfo_t> pending_;
  bool is_killed_ = false;
};

}  // namespace guests::kernel
