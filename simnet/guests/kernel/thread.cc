#include "simnet/guests/kernel/thread.h"

#include <linux/audit.h>

#include "simnet/guests/kernel/calls/calls.h"
#include "simnet/guests/kernel/calls/unsupported.h"
#include "simnet/guests/kernel/files/pipe.h"
#include "simnet/guests/kernel/memory/counter_ban.h"
#include "simnet/guests/kernel/memory/frames.h"
#include "simnet/guests/kernel/memory/instructions.h"
#include "simnet/guests/program.h"

namespace guests::kernel {
namespace {

constexpr int kMostFaults = 1'000'000;  // in a row; each gives the guest its patience anew

}  // namespace

Thread::Thread(Process& owner, int number, const Registers& first)
    : process(owner),
      id(number),
      registers(first),
      alarm_(owner.machine, [this] { wake(); }),
      fiber_([this] { live(); }) {
  process.kernel.scheduler.add(*this);
}

Thread::~Thread() { process.kernel.scheduler.remove(*this); }

bool Thread::can_run() const { return !waits_ && process.can_run(); }

// CPUID faults only on some machines. So it does not end the turn, which goes on with the same
// counters: otherwise a seed would run differently there.
Trap Thread::take_turn(Counters& counters) {
  for (int faults = 0; faults < kMostFaults; ++faults) {
    impose_bans(process.kernel.program->is_simulator_alone);
    const Trap trap = process.memory->stub().run(
        registers, counters, process.kernel.program->patience_s, spun_ > Duration());
    spun_ = trap.kind == Trap::same_spin ? spun_ : Duration();
    note_granted_locks(process, trap.granted);
    if (trap.kind != Trap::fault ||
        instruction_of(trap.signal, *process.memory, registers) != Instruction::cpuid) {
      return trap;
    }
    emulate(Instruction::cpuid, registers, 0);
  }
  return {Trap::impatience};
}

void Thread::live() {
  for (int faults = 0;;) {
    process.signals.deliver(*this);
    Counters& counters = process.kernel.scheduler.counters();
    const Trap trap = take_turn(counters);
    process.kernel.scheduler.count_readings(process, counters.readings);
    if (trap.kind == Trap::call) {
      faults = 0;
      carry_out_call(trap.signal);
      process.kernel.scheduler.after_call(*this);
    } else if (trap.kind == Trap::spin || trap.kind == Trap::same_spin) {
      wait_while_spinning();
    } else if (trap.kind == Trap::fault && faults < kMostFaults) {
      faults = handle_fault(trap.signal) ? 0 : faults + 1;
    } else if (trap.kind != Trap::loss) {
      process.kernel.computes_for_ever(*this);
    } else {
      process.die(*this, signal_from(nullptr, SIGKILL));
    }
  }
}

// Only another thread or a signal can end its loop, so it lets time pass: the more, the longer it
// has spun. A process that a fault has paused may be the one that it waits for.
void Thread::wait_while_spinning() {
  using namespace std::chrono_literals;
  constexpr Duration kLongest = 10s;
  Kernel& kernel = process.kernel;
  const bool has_timer = std::ranges::any_of(
      process.timers, [](const auto& timer) { return timer.second.rings_by_itself(); });
  if (spun_ >= kLongest || (kernel.scheduler.threads().size() == 1 && !has_timer)) {
    kernel.computes_for_ever(*this);
  }
  const Duration length = std::clamp<Duration>(spun_ / 2, 10us, 100ms);
  spun_ = kernel.scheduler.is_held_up_by_a_fault() ? std::min<Duration>(spun_ + length, 1s)
                                                   : spun_ + length;
  wait(process.machine.after(length));
}

// Returns whether it counts as a call.
bool Thread::handle_fault(const siginfo_t& fault) {
  const auto instruction = instruction_of(fault, *process.memory, registers);
  if (!instruction) {
    process.signals.act(*this, fault);
  } else {
    emulate(*instruction, registers,
            static_cast<std::uint64_t>(process.kernel.scheduler.time_stamp().count()));
    process.kernel.scheduler.after_call(*this);
    return true;
  }
  return false;
}

void Thread::carry_out_call(const siginfo_t& trap) {
  if (trap.si_arch != AUDIT_ARCH_X86_64) {
    process.kernel.refuse(*this, "makes a system call of i386");
  }
  call = trap.si_syscall;
  std::optional<std::string> refused;
  long result = 0;
  try {
    result = Calls::all().carry_out(*this);
  } catch (const Failure& failure) {
    result = -failure.error;
  } catch (const Refusal& refusal) {
    refused = refusal.how;
  }
  if (refused) {
    process.kernel.refuse(*this,
                          "calls " + (refused->empty() ? describe_unsupported(*this)
                                                       : Calls::name_of(call) + "() " + *refused));
  }
  minds_stops_ = waits_for_thread = false;
  registers[REG_RAX] = result;
  if (result != -EINTR) {
    signals.block_as_before();
  }
  process.signals.deliver(*this, result == kRestart && call != SYS_rt_sigreturn ? call : -1);
}

bool Thread::has_signal() const { return process.signals.deliverable(*this) != 0; }

bool Thread::is_killed() const { return process.signals.is_killed(); }

long Thread::retry_on(OpenFile& file, Events event, bool may_wait,
                      const std::function<long()>& attempt) {
  const long result = attempt();
  if (result != -EAGAIN || !may_wait || (file.flags & O_NONBLOCK) != 0) {
    return result;
  }
  const Watch watch(file, waker(event));
  if (dynamic_cast<PipeEnd*>(&file) != nullptr) {
    return retry_for_thread(attempt);
  }
  const Duration timeout = file.timeout(event);
  return timeout == Duration()
             ? retry(kNever, 0, kRestart, attempt)
             : retry_unless_stopped(process.machine.after(timeout), -EAGAIN, attempt);
}

long Thread::retry_for_thread(const std::function<long()>& attempt) {
  return retry(kNever, 0, kRestart, [&] {
    const long result = attempt();
    waits_for_thread = result == -EAGAIN;
    return result;
  });
}

long Thread::retry_unless_stopped(Time until, long late, const std::function<long()>& attempt) {
  minds_stops_ = true;
  was_stopped_ = false;
  return retry(until, late, -EINTR, [&] { return was_stopped_ ? -EINTR : attempt(); });
}

void Thread::continued() {
  if (minds_stops_) {
    was_stopped_ = true;
    wake();
  }
}

std::function<void(Events)> Thread::waker(Events wanted) {
  return [this, wanted](Events events) {
    if ((events & wanted) != 0) {
      wake();
    }
  };
}

bool Thread::wait(Time until) {
  if (until <= process.machine.now()) {
    return false;
  }
  waits_ = true;
  alarm_.set(until);
  yield();
  alarm_.set(kNever);
  return true;
}

void Thread::wait_unless_killed(Time until, const std::function<bool()>& is_over) {
  while (!is_over() && !is_killed() && wait(until)) {
  }
}

void Thread::stall_until(const std::function<Time()>& until) {
  constexpr Duration kLookAgain = std::chrono::milliseconds(100);
  is_stalled = true;
  while (!is_killed() && wait(std::min(until(), process.machine.now() + kLookAgain))) {
  }
  is_stalled = false;
}

void Thread::yield() {
  process.memory->stub().forget_reads();
  fiber_.suspend();
}

void Thread::wake() {
  if (waits_) {
    waits_ = false;
    process.kernel.scheduler.can_run(*this);
  }
}

void Thread::end() {
  ended_ = true;
  for (;;) {
    fiber_.suspend();
  }
}

std::string Thread::whereabouts() const {
  const std::string frames = frames_of(*process.memory, registers);
  return Calls::name_of(call) + "()" + (frames.empty() ? "" : " < " + frames);
}

}  // namespace guests::kernel
