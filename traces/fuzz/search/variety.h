// Prefers seeds whose configuration has traits that few runs have had. Drawing a configuration
// costs a thousandth of running it, so a feature that one seed in a hundred switches on is tried
// early.
#pragma once

#include <cstdint>
#include <unordered_map>
#include <vector>

#include "faults/input.h"

namespace fuzz {

// Each value of the configuration with its name: numbers by their order of magnitude, and of lists
// only the words, without their positions.
std::vector<std::uint64_t> traits_of(const faults::Json& configuration);

class Variety {
 public:
  // Higher for rarer traits.
  std::uint64_t score(const std::vector<std::uint64_t>& traits) const;
  void add(const std::vector<std::uint64_t>& traits);

 private:
  std::unordered_map<std::uint64_t, std::uint64_t> runs_;  // by trait
};

}  // namespace fuzz
