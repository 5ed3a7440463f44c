// System calls that send, block and wait for signals.
#include <sys/signalfd.h>

#include <cstring>

#include "simnet/guests/kernel/calls/calls.h"

namespace guests::kernel {
namespace {

// signalfd(2).
class SignalReader final : public OpenFile {
 public:
  explicit SignalReader(Process& process)
      : process_(process),
        watch_(process.signals.arrivals, [this](Events events) { announce(events); }) {}

  Events ready() override {
    return (process_.signals.pending(*process_.scheduler.running()) & wanted) != 0 ? POLLIN : 0;
  }
  long read(Transfer& into) override {
    signalfd_siginfo told{};
    require(into.bytes.size() >= sizeof told, EINVAL);
    const auto signal = process_.signals.take(*process_.scheduler.running(), wanted);
    if (!signal) {
      return -EAGAIN;
    }
    told.ssi_signo = static_cast<std::uint32_t>(signal->si_signo);
    told.ssi_code = signal->si_code;
    told.ssi_pid = static_cast<std::uint32_t>(signal->si_pid);
    told.ssi_int = signal->si_int;
    std::memcpy(into.bytes.data(), &told, sizeof told);
    Transfer rest{into.bytes.subspan(sizeof told)};
    return long{sizeof told} + (rest.bytes.size() >= sizeof told && ready() != 0 ? read(rest) : 0);
  }

  SignalSet wanted = 0;

 private:
  Process& process_;
  const Watch watch_;
};

void set_action(Process& process, int signal, const SignalAction* action, SignalAction* before) {
  require(action == nullptr || (signal != SIGKILL && signal != SIGSTOP), EINVAL);
  SignalAction& present = process.signals.action(signal);
  tell(before, action == nullptr ? present : std::exchange(present, *action));
  if (action != nullptr) {
    process.signals.forget_if_ignored(signal);
  }
}

void set_blocked(Thread& thread, int how, const SignalSet* set, SignalSet* before) {
  const SignalSet blocked = thread.signals.blocked;
  if (set != nullptr) {
    require(how == SIG_BLOCK || how == SIG_UNBLOCK || how == SIG_SETMASK, EINVAL);
    thread.signals.block(how == SIG_BLOCK     ? blocked | *set
                         : how == SIG_UNBLOCK ? blocked & ~*set
                                              : *set);
  }
  tell(before, blocked);
}

long wait_for_signal(Thread& thread, const SignalSet& wanted, siginfo_t* into,
                     const timespec* timeout) {
  Process& process = thread.process;
  const Watch watch(process.signals.arrivals, thread.waker(kAnyEvent));
  return thread.retry_unless_stopped(
      timeout == nullptr ? kNever : process.machine.after(length_of(*timeout)), -EAGAIN, [&] {
        const auto signal = process.signals.take(thread, wanted);
        tell(signal ? into : nullptr, signal.value_or(siginfo_t{}));
        return signal ? signal->si_signo : -EAGAIN;
      });
}

long suspend(Thread& thread, const SignalSet* blocked) {
  thread.signals.block_meanwhile(blocked);
  return thread.retry(kNever, 0, -EINTR, [] { return -EAGAIN; });
}

// There is no other process.
void send_to(Process& process, int id, Thread* thread, int signal, int code, sigval value = {}) {
  require(id == 0 || std::abs(id) == process.id, ESRCH);
  if (signal != 0) {
    process.signals.send(signal, code, thread, value);
  }
}

}  // namespace

void add_signals(Calls& calls) {
  calls.add(SYS_rt_sigaction, set_action);
  calls.add(SYS_rt_sigprocmask, set_blocked);
  calls.add(SYS_rt_sigtimedwait, wait_for_signal);
  calls.add(SYS_rt_sigsuspend, suspend);
  calls.add(SYS_pause, [](Thread& thread) { return suspend(thread, nullptr); });
  calls.add(SYS_rt_sigreturn, [](Thread& thread) { return thread.process.signals.resume(thread); });
  calls.add(SYS_rt_sigpending,
            [](Thread& thread, SignalSet& into) { into = thread.process.signals.pending(thread); });
  calls.add(SYS_sigaltstack, [](Thread& thread, const stack_t* stack, stack_t* before) {
    stack_t present = thread.signals.stack;
    present.ss_flags |= thread.signals.is_on_stack(thread.registers[REG_RSP]) ? SS_ONSTACK : 0;
    thread.signals.stack = stack == nullptr ? thread.signals.stack : *stack;
    tell(before, present);
  });
  calls.add(SYS_kill, [](Process& process, int id, int signal) {
    send_to(process, id, nullptr, signal, SI_USER);
  });
  calls.add(SYS_tgkill, [](Process& process, int id, int thread, int signal) {
    send_to(process, id, &process.thread(thread), signal, SI_TKILL);
  });
  calls.add(SYS_rt_sigqueueinfo, [](Process& process, int id, int signal, const siginfo_t& sent) {
    send_to(process, id, nullptr, signal, sent.si_code, sent.si_value);
  });
  calls.add(SYS_signalfd4, [](Process& process, int number, const SignalSet& wanted, std::size_t,
                              int flags) {
    number = number == -1 ? process.descriptors.add(std::make_shared<SignalReader>(process), flags)
                          : number;
    process.descriptors.as<SignalReader>(number, EINVAL)->wanted = wanted;
    return number;
  });
}

}  // namespace guests::kernel
