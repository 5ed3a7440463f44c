#include "properties/model/graph.h"

#include <algorithm>

namespace exhaustive {

std::size_t Graph::slot_of(std::uint64_t hash) const {
  const std::size_t mask = hashes_.size() - 1;
  std::size_t slot = hash & mask;
  while (hashes_[slot] != 0 && hashes_[slot] != hash) {
    slot = (slot + 1) & mask;
  }
  return slot;
}

void Graph::grow() {
  const std::size_t slots = 2 * hashes_.size();
  const auto hashes = std::exchange(hashes_, std::vector<std::uint64_t>(slots));
  const auto numbers = std::exchange(numbers_, std::vector<Number>(slots));
  for (std::size_t i = 0; i < hashes.size(); ++i) {
    if (hashes[i] != 0) {
      const std::size_t slot = slot_of(hashes[i]);
      hashes_[slot] = hashes[i];
      numbers_[slot] = numbers[i];
    }
  }
}

std::pair<Graph::Number, bool> Graph::add(std::uint64_t hash, Number parent) {
  if (2 * size() >= hashes_.size()) {
    grow();
  }
  const std::size_t slot = slot_of(hash);
  const bool is_new = hashes_[slot] == 0;
  if (is_new) {
    hashes_[slot] = hash;
    numbers_[slot] = static_cast<Number>(size());
    parents_.push_back(parent);
  }
  return {numbers_[slot], is_new};
}

void Graph::describe_next(bool is_goal) {
  goals_.push_back(is_goal);
  degrees_.push_back(0);
}

void Graph::add_transition(Number to) {
  if (!goals_.back()) {
    ++degrees_.back();
    targets_.push_back(to);
  }
}

// Most transitions lead to a later state, so a few passes from the end are enough.
std::optional<Graph::Number> Graph::first_stuck() const {
  std::vector<bool> can_end = goals_;
  for (bool has_grown = true; std::exchange(has_grown, false);) {
    auto end = targets_.end();
    for (std::size_t state = can_end.size(); state-- > 0;) {
      const auto begin = end - degrees_[state];
      if (!can_end[state] && std::any_of(begin, end, [&](Number to) { return can_end[to]; })) {
        can_end[state] = true;
        has_grown = true;
      }
      end = begin;
    }
  }
  const auto stuck = std::find(can_end.begin(), can_end.end(), false);
  return stuck == can_end.end() ? std::nullopt
                                : std::optional(static_cast<Number>(stuck - can_end.begin()));
}

std::vector<std::uint64_t> Graph::path_to(Number state) const {
  std::vector<Number> path{state};
  while (path.back() != 0) {
    path.push_back(parents_[path.back()]);
  }
  std::ranges::reverse(path);
  std::vector<std::uint64_t> hashes(path.size());
  for (std::size_t slot = 0; slot < hashes_.size(); ++slot) {
    const auto found = std::ranges::lower_bound(path, numbers_[slot]);
    if (hashes_[slot] != 0 && found != path.end() && *found == numbers_[slot]) {
      hashes[static_cast<std::size_t>(found - path.begin())] = hashes_[slot];
    }
  }
  return hashes;
}

}  // namespace exhaustive
