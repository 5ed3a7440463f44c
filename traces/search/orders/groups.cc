#include "traces/search/orders/groups.h"

#include <algorithm>
#include <deque>

namespace orders {
namespace {

using Places = std::vector<std::size_t>;  // of requests

std::vector<Places> with_one_more(const Places& group, const std::vector<SeenRequest>& requests,
                                  const Steering& steering) {
  std::vector<Places> larger;
  std::set<std::string> operations;
  const std::int64_t last_ms = requests[group.front()].at_ms + steering.longest_hold_ms;
  for (std::size_t i = group.back() + 1; i < requests.size() && requests[i].at_ms <= last_ms; ++i) {
    const auto conflicts = [&](std::size_t member) {
      const calls::Footprint& own = requests[member].footprint;
      return steering.groups_need_conflicts ? conflict(own, requests[i].footprint, steering.grain)
                                            : !own.empty() && !requests[i].footprint.empty();
    };
    if (!operations.contains(requests[i].member.operation) &&
        std::ranges::any_of(group, conflicts)) {
      operations.insert(requests[i].member.operation);
      larger.emplace_back(group).push_back(i);
    }
  }
  return larger;
}

Group group_of(const Places& places, const std::vector<SeenRequest>& requests) {
  Group group;
  for (const std::size_t place : places) {
    group.members.push_back(requests[place].member);
    group.names.push_back(requests[place].name);
  }
  group.span_ms = requests[places.back()].at_ms - requests[places.front()].at_ms;
  return group;
}

}  // namespace

std::vector<Group> groups_of(const std::vector<SeenRequest>& requests, const Steering& steering) {
  std::vector<Group> groups;
  for (std::size_t first = 0; first < requests.size() && groups.size() <= kMostGroups; ++first) {
    for (std::deque<Places> left{Places{first}}; !left.empty(); left.pop_front()) {
      if (left.front().size() == steering.at_once) {
        groups.push_back(group_of(left.front(), requests));
      } else {
        std::ranges::move(with_one_more(left.front(), requests, steering),
                          std::back_inserter(left));
      }
    }
  }
  return groups;
}

}  // namespace orders
