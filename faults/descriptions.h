// Each kind of fault in words, for docs/reference/faults.md. Its fields and their ranges are in
// fault.h.
#pragma once

#include <span>
#include <string_view>

#include "faults/fault.h"

namespace faults {

// Markdown. A letter in brackets names one of description_sources().
struct Description {
  Kind kind = Kind::crash;
  std::string_view effect;
  std::string_view cause;  // the real one that it stands for
  std::string_view drawn;  // by the swarm
};

// One for each kind.
std::span<const Description> descriptions();
std::string_view description_sources();

}  // namespace faults
