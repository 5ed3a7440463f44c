// What a worker or a cashier shows to monitors about its loops, and its calls to the bank or
// provider.
#pragma once

#include <cstdint>

#include "system/env/time.h"
#include "system/probe/tracepoint.h"

namespace lottery {

// Shown after the step.
struct SlotStep {
  enum class Kind : std::uint8_t {
    reserved,  // a slot, for the call that a user's order is about to cause
    denied,    // the same, but none was free
    released,  // a reserved one
    leased,    // calls from the ledger
    began,
    ended
  };
  bool is_cashier = false;
  Kind kind = Kind::reserved;
  std::int64_t free = 0;
  std::int64_t limit = 0;
  bool is_draining = false;
  bool is_breaker_closed = true;
  bool has_backlog = false;  // calls wait for free slots
  std::int64_t unused = 0;   // slots for which a lease has brought no call
};

enum class Loop : std::uint8_t { work, settlement, payments, movements };

struct LoopPaused {
  Loop loop = Loop::work;
  env::Duration usual{};  // its average pause when nothing waits
};
struct LoopResumed {
  Loop loop = Loop::work;
};
struct LoopFetched {  // jobs or rows
  Loop loop = Loop::work;
  std::int64_t count = 0;
};
struct WinnersDone {};  // with one job
struct WinnersTimed {   // the command of one batch
  env::Duration took{};
  std::int64_t next_batch = 0;
};
// Of a fact for the ledger, or of a request to the bank. `call` tells those under way apart.
struct TryBegan {
  const void* call = nullptr;
  bool is_first = false;
};
struct TryEnded {
  enum class Of : std::uint8_t { worker, cashier, bank };
  const void* call = nullptr;
  Of of = Of::worker;
  bool is_final = false;  // it is answered, or the bank may have acted on it
};
struct DrainBegan {
  bool is_cashier = false;
};
struct DrainEnded {
  bool is_cashier = false;
  bool is_in_time = false;
};

}  // namespace lottery
