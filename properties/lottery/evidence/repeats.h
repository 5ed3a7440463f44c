// Merges violations with the same text into one, with the number of times, because a check that
// fails once often fails again.
#pragma once

#include <cstdint>
#include <vector>

#include "properties/lottery/evidence/property.h"

namespace properties {

struct Repeats {
  const Violation* first;  // points into the given vector
  simnet::Time last;
  std::uint64_t times = 1;
};

// Returns each text once, in the order of the first violations.
std::vector<Repeats> each_once(const std::vector<Violation>& violations);

}  // namespace properties
