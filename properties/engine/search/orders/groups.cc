#include "properties/engine/search/orders/groups.h"

#include <algorithm>
#include <deque>
#include <map>
#include <ranges>

namespace orders {
namespace {

using Places = std::vector<std::size_t>;  // of requests; twice the same for one and its duplicate

// What groups that are alike have in common.
using Likeness = std::pair<std::vector<std::uint64_t>, std::set<std::string>>;

// Mutual: the first and the last member each change what the other looks at.
enum class Risk : std::uint8_t { mutual_twins, mutual, other };

class Grouping {
 public:
  Grouping(const std::vector<SeenRequest>& requests, const Steering& steering)
      : requests_(requests), steering_(steering), numbers_(requests.size()) {
    std::size_t counted = 0;
    for (const bool counts_jobs : {false, true}) {
      for (std::size_t i = 0; i < requests.size(); ++i) {
        if ((requests[i].kind != SeenRequest::Kind::request) == counts_jobs) {
          numbers_[i] = ++counted;
        }
      }
    }
    for (std::size_t i = 0; i < requests.size(); ++i) {
      if (!is_idle(i)) {
        active_.push_back(i);
      }
    }
  }

  std::vector<AlikeGroups> groups() {
    for (const std::size_t first : active_) {
      for (const Places& places : is_full() ? std::vector<Places>() : neighbours_from(first)) {
        add_own_search(places);
      }
    }
    std::vector<Places> far_apart;
    for (const std::size_t first : active_) {
      for (const std::size_t second : active_) {
        if (second > first && !is_full() && (meet(first, second) || are_twins(first, second)) &&
            !paired_.contains({first, second})) {
          add_pair({first, second}, far_apart);
        }
      }
      add_idle_jobs_after(first);
    }
    for (const Places& places : far_apart) {
      add_unless_alike(places);
    }
    for (const std::size_t place : active_) {
      if (requests_[place].repetition) {
        add_unless_alike({place, place});
      }
    }
    std::vector<AlikeGroups> sorted;
    for (const Risk risk : {Risk::mutual_twins, Risk::mutual, Risk::other}) {
      for (std::size_t i = 0; i < groups_.size(); ++i) {
        if (risks_[i] == risk) {
          sorted.push_back(std::move(groups_[i]));
        }
      }
    }
    return sorted;
  }

 private:
  bool is_idle(std::size_t place) const {
    return requests_[place].kind == SeenRequest::Kind::idle_job;
  }

  // A poll may see a request half done.
  void add_idle_jobs_after(std::size_t first) {
    std::set<std::string> operations;
    for (std::size_t i = first + 1; i < requests_.size() && is_within_hold(first, i); ++i) {
      if (is_idle(i) && operations.insert(requests_[i].member.operation).second && meet(first, i)) {
        add_unless_alike({first, i});
      }
    }
  }

  // The second of two requests of one operation may have stopped short of its writes.
  Risk risk_of(const Places& places) const {
    const SeenRequest& first = requests_[places.front()];
    const SeenRequest& last = requests_[places.back()];
    if (places.front() == places.back() || !looks_at_changes(last.footprint, first.footprint)) {
      return Risk::other;
    }
    if (first.member.operation == last.member.operation) {
      return Risk::mutual_twins;
    }
    return looks_at_changes(first.footprint, last.footprint) ? Risk::mutual : Risk::other;
  }

  std::vector<Lease> shared_leases(const Places& places) const {
    std::map<std::string, Lease> by_operation;
    for (std::size_t i = 0; i < places.size(); ++i) {
      calls::Footprint of_others;
      for (std::size_t j = 0; j < places.size(); ++j) {
        add_touches(of_others, i == j ? calls::Footprint() : requests_[places[j]].footprint);
      }
      for (const Lease& lease : requests_[places[i]].leases) {
        if (!conflict(lease.data, of_others, steering_.grain)) {
          continue;
        }
        Lease& shared = by_operation[lease.operation];
        shared.operation = lease.operation;
        shared.lasts_ms = std::max(shared.lasts_ms, lease.lasts_ms);
        shared.is_deadline |= lease.is_deadline;
        add_touches(shared.data, whole_data_of(lease.data));
      }
    }
    const auto leases = std::views::values(by_operation);
    return {leases.begin(), leases.end()};
  }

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
        if (!is_idle(i) &&
            std::ranges::any_of(group, [&](std::size_t member) { return meet(member, i); }) &&
            operations.insert(requests_[i].member.operation).second) {
          left.emplace_back(group).push_back(i);
        }
      }
    }
    return whole;
  }

  Likeness likeness_of(const Places& places) const {
    if (places.front() == places.back()) {
      return {{requests_[places.front()].behaviour}, {}};
    }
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
      group.numbers.push_back(numbers_[place]);
      group.has_long_request |= requests_[place].steps > kLongRequest_steps;
      group.has_job |= requests_[place].kind != SeenRequest::Kind::request;
    }
    group.span_ms = requests_[places.back()].at_ms - requests_[places.front()].at_ms;
    group.leases = shared_leases(places);
    if (places.front() == places.back()) {
      group.members.back().is_duplicate = true;
      group.names.back() = "its duplicate";
      group.repetition = requests_[places.front()].repetition;
    }
    return group;
  }

  void add_own_search(const Places& places) {
    first_alike_.try_emplace(likeness_of(places), groups_.size());
    groups_.push_back({group_of(places)});
    risks_.push_back(risk_of(places));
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
  std::vector<std::size_t> numbers_;  // for people: first the requests, and then the jobs
  Places active_;                     // all but the idle jobs
  std::vector<AlikeGroups> groups_;
  std::vector<Risk> risks_;                               // of those
  std::map<Likeness, std::size_t> first_alike_;           // places in `groups_`
  std::set<std::pair<std::size_t, std::size_t>> paired_;  // in a group that is searched
};

}  // namespace

std::vector<AlikeGroups> groups_of(const std::vector<SeenRequest>& requests,
                                   const Steering& steering) {
  return Grouping(requests, steering).groups();
}

}  // namespace orders
