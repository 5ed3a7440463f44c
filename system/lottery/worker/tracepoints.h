// What a worker or a cashier shows to monitors about its calls to the bank or provider.
#pragma once

#include <cstdint>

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

}  // namespace lottery
