// System calls that start and end threads, and let them wait for each other.
#include <asm/prctl.h>
#include <linux/futex.h>
#include <sched.h>

#include "simnet/guests/kernel/calls/calls.h"

namespace guests::kernel {
namespace {

int start_thread(Thread& parent, unsigned long flags, greg_t stack, Address told, Address cleared,
                 Address thread_pointer) {
  if ((flags & CLONE_THREAD) == 0) {
    throw Refusal{"for a new process, as fork() and system() do"};
  }
  Process& process = parent.process;
  require(process.threads.size() < 4096, EAGAIN);
  Thread& child = process.add_thread(parent.registers);
  child.registers[REG_RAX] = 0;
  child.registers[REG_RSP] = stack;
  if ((flags & CLONE_SETTLS) != 0) {
    child.registers.thread_pointer = thread_pointer;
  }
  child.signals.block(parent.signals.blocked);
  child.name = parent.name;
  child.cleared_at_end = (flags & CLONE_CHILD_CLEARTID) != 0 ? cleared : 0;
  for (const auto& [flag, at] :
       {std::pair(CLONE_PARENT_SETTID, told), {CLONE_CHILD_SETTID, cleared}}) {
    if ((flags & flag) != 0 && process.memory->allows(at, sizeof child.id, PROT_WRITE)) {
      process.memory->write(at, bytes_of(child.id));
    }
  }
  return child.id;
}

long wake_sleepers(Process& process, Address futex, std::uint32_t bits, int most) {
  long woken = 0;
  std::erase_if(process.sleepers, [&](const Process::Sleeper& sleeper) {
    const bool wakes = woken < most && sleeper.futex == futex && (sleeper.bits & bits) != 0;
    if (wakes) {
      ++woken;
      sleeper.thread->wake();
    }
    return wakes;
  });
  return woken;
}

long sleep_at(Thread& thread, Address futex, std::uint32_t bits, Time until) {
  std::vector<Process::Sleeper>& sleepers = thread.process.sleepers;
  const auto is_own = [&](const Process::Sleeper& sleeper) { return sleeper.thread == &thread; };
  sleepers.push_back({futex, bits, &thread});
  thread.waits_for_thread = until == kNever;
  const long result = thread.retry(until, -ETIMEDOUT, until == kNever ? kRestart : -EINTR, [&] {
    return std::ranges::any_of(sleepers, is_own) ? -EAGAIN : 0;
  });
  thread.waits_for_thread = false;
  std::erase_if(sleepers, is_own);
  return result;
}

long futex(Thread& thread, Pointer<int> word, int operation, int value, Pointer<timespec> timeout,
           long, std::uint32_t bits) {
  Process& process = thread.process;
  const int command = operation & FUTEX_CMD_MASK;
  bits = command == FUTEX_WAIT || command == FUTEX_WAKE ? FUTEX_BITSET_MATCH_ANY : bits;
  if (command == FUTEX_WAKE || command == FUTEX_WAKE_BITSET) {
    return wake_sleepers(process, word.at, bits, value);
  }
  if (command != FUTEX_WAIT && command != FUTEX_WAIT_BITSET) {
    throw Refusal{"with the operation " + std::to_string(command)};
  }
  Time until = kNever;
  if (timeout.at != 0) {
    const Duration time = length_of(process.memory->read<timespec>(timeout.at));
    const clockid_t clock =
        (operation & FUTEX_CLOCK_REALTIME) != 0 ? CLOCK_REALTIME : CLOCK_MONOTONIC;
    until = command == FUTEX_WAIT ? process.machine.after(time) : process.machine.when(clock, time);
  }
  return process.memory->read<int>(word.at) == value ? sleep_at(thread, word.at, bits, until)
                                                     : -EAGAIN;
}

// Those that wait for a robust mutex learn that its owner has died.
void abandon_locks(Thread& thread) {
  Memory& memory = *thread.process.memory;
  const auto head = memory.read<robust_list_head>(thread.robust_locks);
  auto lock = reinterpret_cast<Address>(head.list.next);
  for (int i = 0; i < ROBUST_LIST_LIMIT && lock != thread.robust_locks; ++i) {
    const Address at = lock + static_cast<Address>(head.futex_offset);
    lock = memory.read<Address>(lock);
    if (const int word = memory.read<int>(at); (word & FUTEX_TID_MASK) == thread.id) {
      memory.write(at, bytes_of<int>((word & ~FUTEX_TID_MASK) | FUTEX_OWNER_DIED));
      wake_sleepers(thread.process, at, FUTEX_BITSET_MATCH_ANY, 1);
    }
  }
}

void end_thread(Thread& thread, int code) {
  Process& process = thread.process;
  if (process.threads.size() == 1) {
    process.exit(thread, code);
  }
  try {
    abandon_locks(thread);
  } catch (const Failure&) {  // it has no list, or a damaged one
  }
  process.files.devices.erase(thread.name_file());
  if (process.memory->allows(thread.cleared_at_end, sizeof(int), PROT_WRITE)) {
    process.memory->write(thread.cleared_at_end, bytes_of(0));
    wake_sleepers(process, thread.cleared_at_end, FUTEX_BITSET_MATCH_ANY, 1);
  }
  thread.end();
}

}  // namespace

void add_threads(Calls& calls) {
  calls.add(SYS_clone, start_thread);
  calls.add(SYS_futex, futex);
  calls.add(SYS_exit, end_thread);
  calls.add(SYS_exit_group, [](Thread& thread, int code) { thread.process.exit(thread, code); });
  calls.add(SYS_gettid, [](Thread& thread) { return thread.id; });
  calls.add(SYS_set_tid_address, [](Thread& thread, Address cleared) {
    thread.cleared_at_end = cleared;
    return thread.id;
  });
  calls.add(SYS_set_robust_list, [](Thread& thread, Address head) { thread.robust_locks = head; });
  calls.add(SYS_arch_prctl, [](Thread& thread, int what, std::uintptr_t pointer) {
    require(what == ARCH_SET_FS && pointer < Memory::kEnd, EINVAL);
    thread.registers.thread_pointer = pointer;
  });
  calls.add(SYS_sched_yield, [](Thread& thread) { thread.process.scheduler.put_last(thread); });
  calls.add(SYS_sched_getaffinity, [](Thread&, int, std::size_t, std::uint64_t& set) {
    set = (1 << kProcessors) - 1;
    return sizeof set;
  });
  calls.add(SYS_sched_getparam, [](Thread&, int, sched_param& into) { into = {}; });
  calls.add(SYS_getcpu, [](Thread&, unsigned* processor, unsigned* node) {
    tell(processor, 0);
    tell(node, 0);
  });
  calls.add_constant(0, {SYS_sched_setaffinity, SYS_sched_getscheduler, SYS_sched_setscheduler,
                         SYS_sched_get_priority_min, SYS_sched_get_priority_max, SYS_setpriority});
  calls.add_constant(20, {SYS_getpriority});  // which is nice 0
  calls.add_constant(-ECHILD, {SYS_wait4, SYS_waitid});
  calls.add_constant(-ENOSYS, {SYS_clone3, SYS_rseq});
}

}  // namespace guests::kernel
