// The states that a search has found, as hashes, numbered in the order of their discovery. A state
// takes 32 to 56 bytes, and a dependable transition 4.
#pragma once

#include <cstdint>
#include <deque>
#include <optional>
#include <utility>
#include <vector>

namespace exhaustive {

class Graph {
 public:
  using Number = std::uint32_t;
  static constexpr std::uint64_t kBytesPerState = 32;  // at least
  static constexpr std::uint64_t kStatesMax = 2'000'000'000;

  // The number of the state, and whether it is new. REQUIRES: `hash` is not 0.
  std::pair<Number, bool> add(std::uint64_t hash, Number parent);
  std::uint64_t size() const { return parents_.size(); }

  // Describe the states in the order of their numbers: first the state, then its dependable
  // transitions.
  void describe_next(bool is_goal);
  void add_transition(Number to);

  // The first state from which no dependable transitions lead to a goal. REQUIRES: all states are
  // described.
  std::optional<Number> first_stuck() const;
  // The hashes along a shortest path from the first state to this one, both included.
  std::vector<std::uint64_t> path_to(Number state) const;

 private:
  std::size_t slot_of(std::uint64_t hash) const;
  void grow();

  // Open addressing with linear probing; 0: free.
  std::vector<std::uint64_t> hashes_ = std::vector<std::uint64_t>(1024);
  std::vector<Number> numbers_ = std::vector<Number>(1024);
  std::deque<Number> parents_;
  std::vector<bool> goals_;
  std::deque<std::uint32_t> degrees_;
  std::deque<Number> targets_;
};

}  // namespace exhaustive
