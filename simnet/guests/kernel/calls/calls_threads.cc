// System calls that end threads, and let them wait for each other.
#include <asm/prctl.h>
#include <linux/futex.h>
#include <sched.h>

#include "simnet/guests/kernel/calls/calls.h"

namespace guests::kernel {
namespace {

long wait_at(Thread& thread, Futexes::Key key, int operation, Address timeout, std::uint32_t bits) {
  const Machine& machine = thread.process.machine;
  Time until = kNever;
  if (timeout != 0) {
    const Duration time = length_of(thread.process.memory->read<timespec>(timeout));
    const clockid_t clock =
        (operation & FUTEX_CLOCK_REALTIME) != 0 ? CLOCK_REALTIME : CLOCK_MONOTONIC;
    until = (operation & FUTEX_CMD_MASK) == FUTEX_WAIT ? machine.after(time)
                                                       : machine.when(clock, time);
  }
  return thread.process.kernel.futexes.wait(thread, key, bits, until);
}

// What the last three arguments mean depends on the operation.
long futex(Thread& thread, Pointer<int> word, int operation, int value, Pointer<timespec> timeout,
           Address other, int last) {
  Futexes& futexes = thread.process.kernel.futexes;
  Memory& memory = *thread.process.memory;
  const bool is_private = (operation & FUTEX_PRIVATE_FLAG) != 0;
  const Futexes::Key key = Futexes::key_of(memory, word.at, is_private);
  const int command = operation & FUTEX_CMD_MASK;
  const std::uint32_t bits = command == FUTEX_WAIT || command == FUTEX_WAKE
                                 ? Futexes::kAnyBits
                                 : static_cast<std::uint32_t>(last);
  switch (command) {
    case FUTEX_WAKE:
    case FUTEX_WAKE_BITSET:
      return futexes.wake(key, value, bits);
    case FUTEX_WAIT:
    case FUTEX_WAIT_BITSET:
      return memory.read<int>(word.at) == value ? wait_at(thread, key, operation, timeout.at, bits)
                                                : -EAGAIN;
    case FUTEX_REQUEUE:
    case FUTEX_CMP_REQUEUE: {
      require(command == FUTEX_REQUEUE || memory.read<int>(word.at) == last, EAGAIN);
      const long woken = futexes.wake(key, value);
      return woken + futexes.move(key, Futexes::key_of(memory, other, is_private),
                                  static_cast<int>(timeout.at));
    }
    case FUTEX_WAKE_OP:
      throw Refusal{"with FUTEX_WAKE_OP"};
    default:
      require(command <= FUTEX_LOCK_PI2 && command != FUTEX_FD, ENOSYS);
      throw Refusal{"for a lock with priority inheritance"};
  }
}

void end_thread(Thread& thread, int code) {
  if (thread.process.threads.size() == 1) {
    thread.process.exit(thread, code);
  }
  thread.process.kernel.futexes.on_end_of(thread);
  thread.end();
}

}  // namespace

void add_threads(Calls& calls) {
  calls.add(SYS_futex, futex);
  calls.add(SYS_exit, end_thread);
  calls.add(SYS_gettid, [](Thread& thread) { return thread.id; });
  calls.add(SYS_set_tid_address, [](Thread& thread, Address cleared) {
    thread.cleared_at_end = cleared;
    return thread.id;
  });
  calls.add(SYS_set_robust_list, [](Thread& thread, Address head) { thread.robust_locks = head; });
  calls.add(SYS_arch_prctl, [](Thread& thread, int what, Address pointer) {
    require(what == ARCH_SET_FS && pointer < Memory::kEnd, EINVAL);
    thread.registers.thread_pointer = pointer;
  });
  calls.add(SYS_sched_yield,
            [](Thread& thread) { thread.process.kernel.scheduler.put_last(thread); });
  calls.add(SYS_sched_getaffinity, [](Process& process, int, std::size_t, std::uint64_t& set) {
    set = (1U << process.processors) - 1;
    return sizeof set;
  });
  calls.add(SYS_sched_getparam, [](Thread&, int, sched_param& into) { into = {}; });
  calls.add(SYS_getcpu, [](Thread&, unsigned* processor, unsigned* node) {
    tell(processor, 0);
    tell(node, 0);
  });
  calls.add_constant(0, {SYS_sched_setaffinity, SYS_sched_getscheduler, SYS_sched_setscheduler,
                         SYS_sched_setparam, SYS_sched_get_priority_min, SYS_sched_get_priority_max,
                         SYS_setpriority, SYS_ioprio_get, SYS_ioprio_set});
  calls.add_constant(20, {SYS_getpriority});  // which is nice 0
  calls.add_constant(-ENOSYS, {SYS_rseq, SYS_sched_getattr, SYS_sched_setattr});
}

}  // namespace guests::kernel
