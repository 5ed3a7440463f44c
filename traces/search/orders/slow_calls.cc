#include "traces/search/orders/slow_calls.h"

#include <algorithm>
#include <span>

namespace orders {
namespace {

std::set<std::size_t> turns_with_a_conflict(const Record& record) {
  std::set<std::size_t> turns;
  for (std::size_t i = 0; i < record.turns.size(); ++i) {
    for (const std::size_t earlier : record.turns[i].conflicts) {
      turns.insert({earlier, i});
    }
  }
  return turns;
}

}  // namespace

void SlowCalls::add(const Order& order, const Record& record) {
  const std::set<std::size_t> conflicting = turns_with_a_conflict(record);
  const auto conflicts = [&](std::size_t turn) { return conflicting.contains(turn); };
  Order slowed = order;
  slowed.turns.clear();
  std::ranges::transform(record.turns, std::back_inserter(slowed.turns),
                         &exhaustive::Turn::process);
  for (std::size_t member = 0; member < order.members.size(); ++member) {
    std::vector<std::size_t> turns;
    std::vector<std::string> operations;
    for (std::size_t i = 0; i < record.turns.size(); ++i) {
      if (record.turns[i].process == member) {
        turns.push_back(i);
        operations.push_back(record.operations.at(i));
      }
    }
    // From `first` to `last`, the member has had more than one call under way.
    for (std::size_t first = 0, last = 0; last < turns.size(); ++last) {
      if (record.parallel_turns.contains(turns[last])) {
        continue;
      }
      const bool matters =
          std::ranges::any_of(std::span(turns).subspan(first, last + 1 - first), conflicts);
      for (std::size_t slow = first; matters && slow < last; ++slow) {
        if (known_.emplace(operations, slow).second) {
          orders_.emplace_back(slowed).slow_turn = turns[slow];
        }
      }
      first = last + 1;
    }
  }
}

}  // namespace orders
