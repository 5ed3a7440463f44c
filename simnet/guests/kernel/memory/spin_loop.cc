#include "simnet/guests/kernel/memory/spin_loop.h"

#include <algorithm>
#include <vector>

#include "simnet/digest.h"

namespace guests::kernel {
namespace {

constexpr std::size_t kLongestCycle = 1000;  // instructions
// A counter in memory changes the parity flag within a few rounds.
constexpr std::size_t kEqualRounds = 8;

struct State {
  std::array<greg_t, REG_EFL + 1> general;
  std::uint64_t hash_of_vectors;
  auto operator<=>(const State&) const = default;
};

State state_of(const Registers& registers) {
  State state{{},
              simnet::hash_bytes(
                  {reinterpret_cast<const char*>(&registers.vectors), sizeof registers.vectors})};
  std::copy_n(registers.general.begin(), state.general.size(), state.general.begin());
  return state;
}

}  // namespace

bool is_spin_loop(const Registers& registers, const std::function<bool()>& step) {
  if (!step()) {  // so that each state that is compared comes from a single step
    return false;
  }
  std::vector<State> cycle{state_of(registers)};
  for (;;) {
    if (!step() || cycle.size() > kLongestCycle) {
      return false;
    }
    const State state = state_of(registers);
    if (state == cycle.front()) {
      break;
    }
    cycle.push_back(state);
  }
  const auto least = static_cast<std::size_t>(std::ranges::min_element(cycle) - cycle.begin());
  for (std::size_t i = 1; i <= kEqualRounds * cycle.size() + least; ++i) {
    if (!step() || state_of(registers) != cycle[i % cycle.size()]) {
      return false;
    }
  }
  return true;
}

}  // namespace guests::kernel
