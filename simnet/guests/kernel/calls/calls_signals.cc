// System calls that send, block and wait for signals.
#include <sys/signalfd.h>

#include <cstring>

#include "simnet/guests/kernel/calls/calls.h"

namespace guests::kernel {
namespace {

// signalfd(2).
class SignalReader final : public OpenFile {
 public:
  explicit SignalReader(Kernel& kernel)
      : scheduler_(kernel.scheduler),
        watch_(kernel.signal_arrivals, [this](Events events) { announce(events); }) {}

  Events ready() override {
    const Thread& reader = *scheduler_.running();
    return (reader.process.signals.pending(reader) & wanted) != 0 ? POLLIN : 0;
  }
  long read(Transfer& into) override {
    signalfd_siginfo told{};
    require(into.bytes.size() >= sizeof told, EINVAL);
    Thread& reader = *scheduler_.running();
    const auto signal = reader.process.signals.take(reader, wanted);
    if (!signal) {
      return -EAGAIN;
    }
    told.ssi_signo = static_cast<std::uint32_t>(signal->si_signo);
    told.ssi_code = signal->si_code;
    told.ssi_pid = static_cast<std::uint32_t>(signal->si_pid);
    told.ssi_uid = signal->si_uid;
    (signal->si_signo == SIGCHLD ? told.ssi_status : told.ssi_int) = signal->si_int;
    std::memcpy(into.bytes.data(), &told, sizeof told);
    Transfer rest{into.bytes.subspan(sizeof told)};
    return long{sizeof told} + (rest.bytes.size() >= sizeof told && ready() != 0 ? read(rest) : 0);
  }

  SignalSet wanted = 0;

 private:
  const Scheduler& scheduler_;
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
  const Watch watch(process.kernel.signal_arrivals, thread.waker(kAnyEvent));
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

// False: the sender has no right to. Signal 0 only asks for that.
bool send_if_allowed(const Process* sender, Process& target, const siginfo_t& signal,
                     Thread* to = nullptr) {
  const auto owns = [&](unsigned user) {
    return user == target.user.real || user == target.user.saved;
  };
  const bool may = sender == nullptr || sender->capabilities.has(CAP_KILL) ||
                   owns(sender->user.real) || owns(sender->user.effective) ||
                   (signal.si_signo == SIGCONT && sender->session == target.session);
  const bool is_spared = sender != nullptr && target.is_init() &&
                         (signal.si_signo == SIGKILL || signal.si_signo == SIGSTOP);
  if (may && signal.si_signo != 0 && !is_spared) {
    target.signals.send(signal, to);
  }
  return may;
}

// `process`: -1 for any.
void send_to_thread(Process& sender, int process, int id, int signal) {
  Thread* const thread = sender.kernel.find_thread(id);
  require(thread != nullptr && (process == -1 || process == thread->process.id), ESRCH);
  require(send_if_allowed(&sender, thread->process, signal_from(&sender, signal, SI_TKILL), thread),
          EPERM);
}

}  // namespace

void send_signal(Kernel& kernel, const Process* sender, int target, const siginfo_t& signal) {
  if (const auto& container = kernel.program->container;
      target == 1 && container && container->has_init) {
    target = 2;  // the init passes signals on to the program
  }
  const int group = target == 0 && sender != nullptr ? sender->process_group : -target;
  int error = target == 1 ? EPERM : ESRCH;  // an init outside the simulation takes no signals
  for (Process& process : kernel.processes) {
    if (target == -1 ? &process != sender && !process.is_init()
                     : process.id == target || process.process_group == group) {
      error = send_if_allowed(sender, process, signal) || error == 0 ? 0 : EPERM;
    }
  }
  require(error == 0 || sender == nullptr, error);
}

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
    stack_t present = thread.signals.shown_stack();
    present.ss_flags |= thread.signals.is_on_stack(thread.registers[REG_RSP]) ? SS_ONSTACK : 0;
    thread.signals.stack = stack == nullptr ? thread.signals.stack : *stack;
    tell(before, present);
  });
  calls.add(SYS_kill, [](Process& process, int id, int signal) {
    send_signal(process.kernel, &process, id, signal_from(&process, signal));
  });
  calls.add(SYS_tgkill, send_to_thread);
  calls.add(SYS_tkill,
            [](Process& process, int id, int signal) { send_to_thread(process, -1, id, signal); });
  calls.add(SYS_rt_sigqueueinfo, [](Process& process, int id, int signal, const siginfo_t& given) {
    siginfo_t sent = given;
    sent.si_signo = signal;
    require(id > 0, ESRCH);
    send_signal(process.kernel, &process, id, sent);
  });
  calls.add(SYS_signalfd4, [](Process& process, int number, const SignalSet& wanted, std::size_t,
                              int flags) {
    number = number == -1
                 ? process.descriptors.add(std::make_shared<SignalReader>(process.kernel), flags)
                 : number;
    process.descriptors.as<SignalReader>(number, EINVAL)->wanted = wanted;
    return number;
  });
}

}  // namespace guests::kernel
