#include "simnet/guests/kernel/futexes.h"

#include <linux/futex.h>

#include "simnet/guests/kernel/process.h"

namespace guests::kernel {

Futexes::Key Futexes::key_of(const Memory& memory, Address at, bool is_private) {
  const Memory::Area* const area = is_private ? nullptr : memory.area_at(at);
  return area != nullptr && area->is_shared ? Key(area->object.get(), at - area->origin)
                                            : Key(&memory, at);
}

long Futexes::wait(Thread& thread, Key key, std::uint32_t bits, Time until) {
  Sleeper sleeper{key, bits, &thread};
  sleepers_.push_back(&sleeper);
  const auto leave = [this](Sleeper* own) {  // also if the thread is killed
    std::erase(sleepers_, own);
    own->thread->waits_for_thread = false;
  };
  const std::unique_ptr<Sleeper, decltype(leave)> listed(&sleeper, leave);
  thread.waits_for_thread = until == kNever;
  return thread.retry(until, -ETIMEDOUT, until == kNever ? kRestart : -EINTR,
                      [&] { return sleeper.is_woken ? 0 : -EAGAIN; });
}

long Futexes::wake(Key key, int most, std::uint32_t bits) {
  long woken = 0;
  for (Sleeper* const sleeper : sleepers_) {
    if (woken < most && !sleeper->is_woken && sleeper->key == key && (sleeper->bits & bits) != 0) {
      woken += sleeper->thread->process.takes_wake_ups() ? 1 : 0;
      sleeper->is_woken = true;
      sleeper->thread->wake();
    }
  }
  return woken;
}

long Futexes::move(Key from, Key to, int most) {
  long moved = 0;
  for (Sleeper* const sleeper : sleepers_) {
    if (moved < most && !sleeper->is_woken && sleeper->key == from) {
      ++moved;
      sleeper->key = to;
    }
  }
  return moved;
}

void Futexes::abandon_locks(Thread& thread) {
  Memory& memory = *thread.process.memory;
  const auto head = memory.read<robust_list_head>(thread.robust_locks);
  const auto abandon = [&](Address lock, bool is_under_way) {
    const Address at = lock + static_cast<Address>(head.futex_offset);
    const int word = memory.read<int>(at);
    const int owner = word & FUTEX_TID_MASK;
    if (owner == thread.id) {
      memory.write(at, bytes_of<int>((word & ~FUTEX_TID_MASK) | FUTEX_OWNER_DIED));
    }
    if (owner == thread.id || (is_under_way && owner == 0)) {
      wake(key_of(memory, at, false), 1);
    }
  };
  auto lock = reinterpret_cast<Address>(head.list.next);
  for (int i = 0; i < ROBUST_LIST_LIMIT && lock != thread.robust_locks; ++i) {
    abandon(std::exchange(lock, memory.read<Address>(lock)), false);
  }
  if (head.list_op_pending != nullptr) {
    abandon(reinterpret_cast<Address>(head.list_op_pending), true);
  }
}

void Futexes::on_end_of(Thread& thread) {
  Memory& memory = *thread.process.memory;
  try {
    if (thread.robust_locks != 0) {
      abandon_locks(thread);
    }
  } catch (const Failure&) {  // the list is damaged
  }
  if (memory.allows(thread.cleared_at_end, sizeof(int), PROT_WRITE)) {
    memory.write(thread.cleared_at_end, bytes_of(0));
    wake(key_of(memory, thread.cleared_at_end, false), 1);
  }
  thread.robust_locks = thread.cleared_at_end = 0;
}

}  // namespace guests::kernel
