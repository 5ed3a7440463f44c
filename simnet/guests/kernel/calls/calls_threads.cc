// System calls that start and end threads, and let them wait for each other.
#include <asm/prctl.h>
#include <linux/futex.h>
#include <sched.h>

#include "simnet/guests/kernel/calls/calls.h"

namespace guests::kernel {
namespace {

int start_thread(Thread& parent, unsigned long flags, greg_t stack, char* told, char* cleared,
                 std::uintptr_t thread_pointer) {
  if ((flags & CLONE_THREAD) == 0) {
    throw Refusal{"for a new process, as fork() and system() do"};
  }
  Process& process = parent.process;
  const auto place = [&](unsigned long flag, char* raw) {
    return (flags & flag) == 0 ? nullptr
                               : process.memory.checked(reinterpret_cast<int*>(raw), 1).data();
  };
  require(process.threads.size() < 4096, EAGAIN);
  Thread& child = process.add_thread(parent.registers);
  child.registers[REG_RAX] = 0;
  child.registers[REG_RSP] = stack;
  if ((flags & CLONE_SETTLS) != 0) {
    child.registers.thread_pointer = thread_pointer;
  }
  child.signals.block(parent.signals.blocked);
  child.name = parent.name;
  child.cleared_at_end = place(CLONE_CHILD_CLEARTID, cleared);
  tell(place(CLONE_PARENT_SETTID, told), child.id);
  tell(place(CLONE_CHILD_SETTID, cleared), child.id);
  return child.id;
}

long wake_sleepers(Process& process, const int* futex, std::uint32_t bits, int most) {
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

long sleep_at(Thread& thread, const int* futex, std::uint32_t bits, Time until) {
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

long futex(Thread& thread, char* place, int operation, int value, char* timeout, long,
           std::uint32_t bits) {
  Process& process = thread.process;
  const auto* const word = reinterpret_cast<const int*>(place);
  const int command = operation & FUTEX_CMD_MASK;
  bits = command == FUTEX_WAIT || command == FUTEX_WAKE ? FUTEX_BITSET_MATCH_ANY : bits;
  if (command == FUTEX_WAKE || command == FUTEX_WAKE_BITSET) {
    return wake_sleepers(process, word, bits, value);
  }
  if (command != FUTEX_WAIT && command != FUTEX_WAIT_BITSET) {
    throw Refusal{"with the operation " + std::to_string(command)};
  }
  Time until = kNever;
  if (timeout != nullptr) {
    const Duration time =
        length_of(process.memory.checked(reinterpret_cast<const timespec*>(timeout), 1)[0]);
    const clockid_t clock =
        (operation & FUTEX_CLOCK_REALTIME) != 0 ? CLOCK_REALTIME : CLOCK_MONOTONIC;
    until = command == FUTEX_WAIT ? process.machine.after(time) : process.machine.when(clock, time);
  }
  return process.memory.checked(word, 1)[0] == value ? sleep_at(thread, word, bits, until)
                                                     : -EAGAIN;
}

// Those that wait for a robust mutex learn that its owner has died.
void abandon_locks(Thread& thread) {
  const Memory& memory = thread.process.memory;
  const auto* head = static_cast<const robust_list_head*>(thread.robust_locks);
  if (!memory.allows(head, sizeof *head, false)) {
    return;
  }
  robust_list* lock = head->list.next;
  for (int i = 0;
       i < ROBUST_LIST_LIMIT && lock != &head->list && memory.allows(lock, sizeof *lock, false);
       ++i, lock = lock->next) {
    auto* const word = reinterpret_cast<int*>(reinterpret_cast<char*>(lock) + head->futex_offset);
    if (memory.allows(word, sizeof *word, true) && (*word & FUTEX_TID_MASK) == thread.id) {
      *word = (*word & ~FUTEX_TID_MASK) | FUTEX_OWNER_DIED;
      wake_sleepers(thread.process, word, FUTEX_BITSET_MATCH_ANY, 1);
    }
  }
}

void end_thread(Thread& thread, int code) {
  Process& process = thread.process;
  if (process.threads.size() == 1) {
    process.exit(thread, code);
  }
  abandon_locks(thread);
  process.files.devices.erase(thread.name_file());
  if (process.memory.allows(thread.cleared_at_end, sizeof(int), true)) {
    *thread.cleared_at_end = 0;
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
  calls.add(SYS_set_tid_address, [](Thread& thread, int* cleared) {
    thread.cleared_at_end = cleared;
    return thread.id;
  });
  calls.add(SYS_set_robust_list, [](Thread& thread, char* head) { thread.robust_locks = head; });
  calls.add(SYS_arch_prctl, [](Thread& thread, int what, std::uintptr_t pointer) {
    require(what == ARCH_SET_FS && pointer < kGuestsEnd, EINVAL);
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
