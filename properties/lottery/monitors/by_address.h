// The state of each call under way, found by the address that its tracepoints name. Addresses
// differ between runs, so they are only compared for equality, and there is no iteration.
#pragma once

#include <algorithm>
#include <list>
#include <utility>

namespace properties {

template <class State>
class ByAddress {
 public:
  bool contains(const void* address) const {
    return std::ranges::count(rows_, address, &Row::first) != 0;
  }
  // Adds an empty State if there is none.
  State& operator[](const void* address) {
    const auto found = std::ranges::find(rows_, address, &Row::first);
    return (found != rows_.end() ? *found : rows_.emplace_back(address, State())).second;
  }
  State take(const void* address) {
    State state = std::move((*this)[address]);
    rows_.remove_if([address](const Row& row) { return row.first == address; });
    return state;
  }

 private:
  using Row = std::pair<const void*, State>;
  std::list<Row> rows_;
};

}  // namespace properties
