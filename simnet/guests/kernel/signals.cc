#include "simnet/guests/kernel/signals.h"

#include <algorithm>
#include <bit>
#include <cstring>
#include <utility>

#include "simnet/guests/kernel/kernel.h"

namespace guests::kernel {
namespace {

// What a handler finds on its stack, above the address to which it returns.
struct SignalFrame {
  ucontext_t context;
  siginfo_t signal;
  std::array<char, 56> padding;  // so that nothing of the simulator reaches the guest
  Vectors vectors;
};
static_assert(offsetof(SignalFrame, padding) + 56 == offsetof(SignalFrame, vectors));

}  // namespace

siginfo_t signal_from(const Process* sender, int signal, int code) {
  siginfo_t sent;
  std::memset(&sent, 0, sizeof sent);
  sent.si_signo = signal;
  sent.si_code = code;
  if (sender != nullptr) {
    sent.si_pid = sender->id;
    sent.si_uid = sender->user.real;
  }
  return sent;
}

void ThreadSignals::block_meanwhile(const SignalSet* set) {
  if (set != nullptr) {
    blocked_afterwards = blocked;
    block(*set);
  }
}

stack_t ThreadSignals::shown_stack() const {
  stack_t shown;
  std::memset(&shown, 0, sizeof shown);
  shown.ss_sp = stack.ss_sp;
  shown.ss_flags = stack.ss_flags;
  shown.ss_size = stack.ss_size;
  return shown;
}

SignalAction& Signals::action(int signal) {
  require(signal >= 1 && signal <= std::ssize(actions_), EINVAL);
  return actions_[static_cast<std::size_t>(signal - 1)];
}

bool Signals::is_ignored(int signal) {
  const bool harmless =
      signal == SIGCHLD || signal == SIGURG || signal == SIGWINCH || signal == SIGCONT;
  const bool is_spared = process_.is_init() && signal != SIGKILL && signal != SIGSTOP;
  return action(signal).handler == SIG_IGN ||
         (action(signal).handler == SIG_DFL && (harmless || is_spared));
}

bool Signals::stops(int signal) {
  return signal >= SIGSTOP && signal <= SIGTTOU && action(signal).handler == SIG_DFL &&
         !is_ignored(signal);
}

void Signals::forget_handlers() {
  for (SignalAction& each : actions_) {
    each = {each.handler == SIG_IGN ? SIG_IGN : SIG_DFL};
  }
}

void Signals::send(const siginfo_t& signal, Thread* to) {
  const int number = signal.si_signo;
  const bool ignored = is_ignored(number);
  Thread* taker = nullptr;
  for (Thread& thread : process_.threads) {
    if (taker == nullptr && (to == nullptr || to == &thread) &&
        (thread.signals.blocked & set_of(number)) == 0) {
      taker = &thread;
    }
  }
  if (number == SIGKILL) {
    is_killed_ = true;
    process_.kernel.scheduler.run_soon();
  } else if (number == SIGCONT) {
    process_.go_on();
  } else if (stops(number) && taker != nullptr) {  // which interrupts no call
    process_.stop(number);
    return;
  }
  if (ignored && taker != nullptr) {
    process_.has_ignored_own_abort |= number == SIGABRT && signal.si_pid == process_.id;
    return;
  }
  std::vector<siginfo_t>& queue =
      to == nullptr || number == SIGKILL ? pending_ : to->signals.pending;
  for (siginfo_t& waiting : queue) {
    if (signal.si_code == SI_TIMER && waiting.si_code == SI_TIMER &&
        waiting.si_timerid == signal.si_timerid) {
      ++waiting.si_overrun;
      return;
    }
    if (waiting.si_signo == number && number < __SIGRTMIN) {
      return;
    }
  }
  queue.push_back(signal);
  if (taker != nullptr) {
    taker->wake();
  }
  process_.kernel.signal_arrivals.announce(POLLIN);
}

void Signals::forget_if_ignored(int signal) {
  for (Thread& thread : process_.threads) {
    while (is_ignored(signal) && take(thread, set_of(signal))) {
    }
  }
}

SignalSet Signals::pending(const Thread& thread) const {
  SignalSet all = 0;
  for (const auto* queue : {&thread.signals.pending, &pending_}) {
    for (const siginfo_t& signal : *queue) {
      all |= set_of(signal.si_signo);
    }
  }
  return all;
}

SignalSet Signals::deliverable(const Thread& thread) {
  SignalSet all = 0;
  for (const siginfo_t& signal : thread.signals.pending) {
    all |= set_of(signal.si_signo);
  }
  for (const siginfo_t& signal : pending_) {
    const SignalSet one = set_of(signal.si_signo);
    const auto first = std::ranges::find_if(
        process_.threads, [one](const Thread& each) { return (each.signals.blocked & one) == 0; });
    if (action(signal.si_signo).handler == SIG_DFL ||
        (first != process_.threads.end() && &*first == &thread)) {
      all |= one;
    }
  }
  return is_killed_ ? set_of(SIGKILL) : all & ~thread.signals.blocked;
}

void Signals::wake_takers() {
  for (Thread& thread : process_.threads) {
    if (deliverable(thread) != 0) {
      thread.wake();
    }
  }
}

std::optional<siginfo_t> Signals::take(Thread& thread, SignalSet wanted) {
  const int lowest = std::countr_zero(pending(thread) & wanted) + 1;
  for (auto* queue : {&thread.signals.pending, &pending_}) {
    if (const auto found = std::ranges::find(*queue, lowest, &siginfo_t::si_signo);
        found != queue->end()) {
      const siginfo_t signal = *found;
      queue->erase(found);
      if (signal.si_code == SI_TIMER) {
        overruns[signal.si_timerid] = signal.si_overrun;
      }
      return signal;
    }
  }
  return std::nullopt;
}

void Signals::deliver(Thread& thread, long call) {
  const auto end_call = [&](bool again) {
    if (call >= 0) {
      thread.registers[REG_RAX] = again ? call : -EINTR;
      thread.registers[REG_RIP] -= again ? 2 : 0;  // the length of SYSCALL
      call = -1;
    }
  };
  while (const std::optional<siginfo_t> signal = take(thread, deliverable(thread))) {
    if (stops(signal->si_signo)) {
      process_.stop(signal->si_signo);
      thread.yield();
    } else if (!is_ignored(signal->si_signo)) {
      end_call((action(signal->si_signo).flags & SA_RESTART) != 0);
      act(thread, *signal);
    }
  }
  end_call(true);
  thread.signals.block_as_before();
  if (!pending_.empty()) {
    wake_takers();
  }
}

void Signals::act(Thread& thread, const siginfo_t& signal) {
  constexpr std::uintptr_t kRedZone = 128;
  constexpr greg_t kDirectionFlag = 0x400;
  SignalAction& how = action(signal.si_signo);
  ThreadSignals& own = thread.signals;
  if (how.handler == SIG_DFL || how.handler == SIG_IGN ||
      (own.blocked & set_of(signal.si_signo)) != 0) {
    process_.die(thread, signal);
  }
  Registers& registers = thread.registers;
  auto top = static_cast<std::uintptr_t>(registers[REG_RSP]) - kRedZone;
  const auto other = reinterpret_cast<std::uintptr_t>(own.stack.ss_sp);
  if ((how.flags & SA_ONSTACK) != 0 && own.stack.ss_flags != SS_DISABLE &&
      !own.is_on_stack(registers[REG_RSP])) {
    top = other + own.stack.ss_size;
  }
  const Address at = (top - sizeof(SignalFrame)) & -alignof(SignalFrame);
  const Address return_to = at - sizeof how.restorer;
  if (!process_.memory->allows(return_to, sizeof how.restorer + sizeof(SignalFrame), PROT_WRITE)) {
    process_.die(thread, signal_from(nullptr, SIGSEGV, SI_KERNEL));
  }
  SignalFrame frame{{}, signal, {}, registers.vectors};
  std::ranges::copy(registers.general, frame.context.uc_mcontext.gregs);
  frame.context.uc_mcontext.fpregs =
      reinterpret_cast<fpregset_t>(at + offsetof(SignalFrame, vectors));
  frame.context.uc_stack = own.shown_stack();
  frame.context.uc_sigmask.__val[0] =
      std::exchange(own.blocked_afterwards, {}).value_or(own.blocked);
  process_.memory->write(return_to, bytes_of(how.restorer));
  process_.memory->write(at, bytes_of(frame));
  own.block(own.blocked | how.mask | ((how.flags & SA_NODEFER) != 0 ? 0 : set_of(signal.si_signo)));
  registers[REG_RSP] = static_cast<greg_t>(return_to);
  registers[REG_RIP] = reinterpret_cast<greg_t>(how.handler);
  registers[REG_RDI] = signal.si_signo;
  registers[REG_RSI] = static_cast<greg_t>(at + offsetof(SignalFrame, signal));
  registers[REG_RDX] = static_cast<greg_t>(at);
  registers[REG_EFL] &= ~kDirectionFlag;
  registers.vectors = {};
  if ((how.flags & SA_RESETHAND) != 0) {
    how.handler = SIG_DFL;
  }
}

long Signals::resume(Thread& thread) {
  const auto frame =
      process_.memory->read<SignalFrame>(static_cast<Address>(thread.registers[REG_RSP]));
  std::ranges::copy(frame.context.uc_mcontext.gregs, thread.registers.general.begin());
  thread.registers.vectors = frame.vectors;
  thread.signals.block(frame.context.uc_sigmask.__val[0]);
  return thread.registers[REG_RAX];
}

}  // namespace guests::kernel
