// A case of a stateful property test as plain data, with RapidCheck's generator for it.
#pragma once

#include <rapidcheck.h>

#include <cstddef>
#include <iosfwd>
#include <vector>

#include "tests/driver/commands.h"

namespace driver {

struct Sequence {
  struct Step {
    std::size_t command = 0;
    std::vector<int> choices;
  };

  std::vector<int> option_choices;
  std::vector<Step> steps;
  std::size_t next_shrink = 0;  // the smaller sequences before this one have just been tried

  Options options() const;
};

std::ostream& operator<<(std::ostream& out, const Sequence& sequence);

// Ownership: `commands` outlives the generator.
rc::Gen<Sequence> any_sequence(const std::vector<Command>& commands);

}  // namespace driver
