// What a system must survive. For a fault and a host that it may strike, excuse() returns an empty
// string (the host must survive it) or the reason why no system with these properties can. The
// swarm draws only faults that must be survived. A plan written by hand may contain any fault.
// docs/reference/fault-plans.md repeats the reasons.
//
// Limits: faults are judged one by one. Faults that must be survived alone must also be survived
// together. A fault that ends is judged as temporary: a host must survive a sector that is
// unreadable for ten seconds, but not one that stays unreadable.
#pragma once

#include <string_view>
#include <vector>

#include "faults/fault.h"

namespace faults {

// The importance of a host's data to the system, and how that data is protected.
struct Standing {
  bool keeps = false;           // its disk holds data that must not be lost
  bool copies = false;          // other hosts hold copies and can restore it
  bool promises = false;        // others rely on its votes and acknowledgements
  bool disk_checks = false;     // checksums cover what it reads from the disk
  bool message_checks = false;  // messages carry checksums of their own
  bool knows_losses = false;    // when its disk comes back empty, it makes no promises any more
};

// The reason why a host of this standing need not survive the fault; empty if it must.
std::string_view excuse(const Fault& fault, const Standing& standing);

// Every reason that excuse() can give.
const std::vector<std::string_view>& all_excuses();

// When a correct process may stop itself because of a fault on its host.
enum class Stops : std::uint8_t {
  never,
  while_it_lasts,  // disk calls fail
  from_then_on,    // the damage on the disk outlasts the fault
};
Stops stops_of(Kind kind);

}  // namespace faults
