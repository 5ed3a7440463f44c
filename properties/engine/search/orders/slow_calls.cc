#include "properties/engine/search/orders/slow_calls.h"

#include <algorithm>
#include <span>

namespace orders {

void SlowCalls::add(const Order& order, const Record& record) {
  const auto conflicts = [&](std::size_t turn) { return !record.turns[turn].conflicts.empty(); };
  Order slowed = order;
  slowed.turns.clear();
  std::ranges::transform(record.turns, std::back_inserter(slowed.turns),
                         &exhaustive::Turn::process);
  for (std::size_t member = 0; member < order.members.size(); ++member) {
    std::vector<std::size_t> turns;
    for (std::size_t i = 0; i < record.turns.size(); ++i) {
      if (record.turns[i].process == member) {
        turns.push_back(i);
      }
    }
    // From `first` to `last`, the member has had more than one call under way.
    for (std::size_t first = 0, last = 0; last < turns.size(); ++last) {
      if (record.parallel_turns.contains(turns[last])) {
        continue;
      }
      const auto together = std::span(turns).subspan(first, last + 1 - first);
      std::vector<std::string> operations;
      std::ranges::transform(together, std::back_inserter(operations),
                             [&](std::size_t turn) { return record.operations.at(turn); });
      const bool matters = std::ranges::any_of(together, conflicts);
      for (std::size_t slow = 0; matters && slow + 1 < together.size(); ++slow) {
        if (known_.emplace(operations, slow).second) {
          orders_.emplace_back(slowed).slow_turn = together[slow];
        }
      }
      first = last + 1;
    }
  }
}

}  // namespace orders
