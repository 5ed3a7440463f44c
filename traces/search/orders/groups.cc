#include "traces/search/orders/groups.h"

#include <algorithm>
#include <deque>
#include <map>

namespace orders {
namespace {

using Places = std::vector<std::size_t>;  // of requests

// What groups that are alike have in common.
using Likeness = std::pair<std::vector<std::uint64_t>, std::set<std::string>>;

class Grouping {
 public:
  Grouping(const std::vector<SeenRequest>& requests, const Steering& steering)
      : requests_(requests), steering_(steering) {}

  std::vector<AlikeGroups> groups() {
    for (std::size_t first = 0; first < requests_.size() && !is_full(); ++first) {
      for (const Places& places : neighbours_from(first)) {
        add_own_search(places);
      }
    }
    std::vector<Places> far_apart;
    for (std::size_t first = 0; first < requests_.size() && !is_full(); ++first) {
      for (std::size_t second = first + 1; second < requests_.size(); ++second) {
        if ((meet(first, second) || are_twins(first, second)) &&
            !paired_.contains({first, second})) {
          add_pair({first, second}, far_apart);
        }
      }
    }
    for (const Places& places : far_apart) {
      add_unless_alike(places);
    }
    return std::move(groups_);
  }

 private:
  bool is_full() const { return groups_.size() > kMostGroups; }

  bool meet(std::size_t a, std::size_t b) const {
    const calls::Footprint& own = requests_[a].footprint;
    const calls::Footprint& other = requests_[b].footprint;
    return steering_.groups_need_conflicts ? conflict(own, other, steering_.grain)
                                           : !own.empty() && !other.empty();
  }

  bool are_twins(std::size_t a, std::size_t b) const {
    return requests_[a].member.operation == requests_[b].member.operation &&
           requests_[a].may_write && is_within_hold(a, b);
  }

  bool is_within_hold(std::size_t first, std::size_t last) const {
    return requests_[last].at_ms - requests_[first].at_ms <= steering_.longest_hold_ms;
  }

  std::vector<Places> neighbours_from(std::size_t first) const {
    std::vector<Places> whole;
    for (std::deque<Places> left{Places{first}}; !left.empty(); left.pop_front()) {
      const Places group = left.front();
      if (group.size() == steering_.at_once) {
        whole.push_back(group);
        continue;
      }
      std::set<std::string> operations;
      for (std::size_t i = group.back() + 1; i < requests_.size() && is_within_hold(first, i);
           ++i) {
        if (std::ranges::any_of(group, [&](std::size_t member) { return meet(member, i); }) &&
            operations.insert(requests_[i].member.operation).second) {
          left.emplace_back(group).push_back(i);
        }
      }
    }
    return whole;
  }

  Likeness likeness_of(const Places& places) const {
    Likeness likeness;
    for (const std::size_t place : places) {
      likeness.first.push_back(requests_[place].behaviour);
      for (const calls::Touch& touch : requests_[place].footprint) {
        if (std::ranges::any_of(places, [&](std::size_t other) {
              return other != place &&
                     conflict({touch}, requests_[other].footprint, steering_.grain);
            })) {
          likeness.second.insert(touch.name);
        }
      }
    }
    return likeness;
  }

  Group group_of(const Places& places) const {
    Group group;
    for (const std::size_t place : places) {
      group.members.push_back(requests_[place].member);
      group.names.push_back(requests_[place].name);
      group.numbers.push_back(place + 1);
    }
    group.span_ms = requests_[places.back()].at_ms - requests_[places.front()].at_ms;
    return group;
  }

  void add_own_search(const Places& places) {
    first_alike_.try_emplace(likeness_of(places), groups_.size());
    groups_.push_back({group_of(places)});
    for (const std::size_t a : places) {
      for (const std::size_t b : places) {
        paired_.emplace(a, b);
      }
    }
  }

  void add_unless_alike(const Places& places) {
    if (const auto found = first_alike_.find(likeness_of(places)); found != first_alike_.end()) {
      groups_[found->second].push_back(group_of(places));
    } else if (!is_full()) {
      add_own_search(places);
    }
  }

  // A pair that cannot be made to meet must not stand for one that can, so it comes last.
  void add_pair(const Places& pair, std::vector<Places>& far_apart) {
    if (is_within_hold(pair.front(), pair.back())) {
      add_unless_alike(pair);
    } else {
      far_apart.push_back(pair);
    }
  }

  const std::vector<SeenRequest>& requests_;
  const Steering& steering_;
  std::vector<AlikeGroups> groups_;
  std::map<Likeness, std::size_t> first_alike_;           // places in `groups_`
  std::set<std::pair<std::size_t, std::size_t>> paired_;  // in a group that is searched
};

}  // namespace

std::vector<AlikeGroups> groups_of(const std::vector<SeenRequest>& requests,
                                   const Steering& steering) {
  return Grouping(requests, steering).groups();
}

}  // namespace orders
