// The threads of a host that wait at a futex(2).
#pragma once

#include <list>

#include "simnet/guests/kernel/thread.h"

namespace guests::kernel {

class Futexes {
 public:
  // The address space or the shared object, and the place in it.
  using Key = std::pair<const void*, Address>;
  static constexpr std::uint32_t kAnyBits = UINT32_MAX;

  static Key key_of(const Memory& memory, Address at, bool is_private);

  long wait(Thread& thread, Key key, std::uint32_t bits, Time until);
  // They return how many threads they have woken or moved.
  long wake(Key key, int most, std::uint32_t bits = kAnyBits);
  long move(Key from, Key to, int most);
  // Those that wait for the thread's end, or for a robust mutex that it holds, learn of it.
  void on_end_of(Thread& thread);

 private:
  struct Sleeper {
    Key key;
    std::uint32_t bits;
    Thread* thread;
    bool is_woken = false;
  };
  void abandon_locks(Thread& thread);

  std::vector<Sleeper*> sleepers_;
};

}  // namespace guests::kernel
