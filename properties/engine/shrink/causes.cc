#include "properties/engine/shrink/causes.h"

#include <algorithm>
#include <map>
#include <numeric>

namespace traces {
namespace {

class FaultSearch {
 public:
  FaultSearch(const Trace& trace, const Experiment& experiment)
      : trace_(trace), experiment_(experiment), failing_(trace.plan.faults.size()) {
    std::iota(failing_.begin(), failing_.end(), 0);
    keep(failing_, trace.verdict);
  }

  // Removes what lies between the needed faults, from the last one backwards.
  void reduce() {
    Kept found;
    while (!is_over_ && failing_.size() > found.size() && !fails(found)) {
      for (std::size_t passes = 0; !is_over_ && prefix(found) > passes + 1;) {
        const std::size_t middle = (passes + prefix(found)) / 2;
        Kept candidate(middle);
        std::iota(candidate.begin(), candidate.end(), 0);
        candidate.insert(candidate.end(), found.begin(), found.end());
        if (!fails(candidate)) {
          passes = middle;
        }
        std::erase_if(found, [&](std::size_t fault) { return !has(fault); });
      }
      if (prefix(found) > 0) {
        found.insert(found.begin(), prefix(found) - 1);
      }
    }
  }

  // Tries without each fault. False: one was not needed and is gone.
  bool needs_each() {
    for (std::size_t i = failing_.size(); i-- > 0;) {
      if (fails(without(i))) {
        return false;
      }
    }
    return true;
  }

  Needed result(bool is_minimal) const {
    Needed needed{failing_, std::nullopt};
    if (is_minimal && !is_over_) {
      needed.without.emplace();
      for (std::size_t i = 0; i < failing_.size(); ++i) {
        needed.without->push_back(tried_.at(without(i)));
      }
    }
    return needed;
  }

  // Whether the whole plan has the failure, and all of it lies before that.
  bool may_need_all() {
    const std::size_t count = trace_.plan.faults.size();
    return failing_.size() == count && (count == 0 || fails(Kept(failing_))) &&
           failing_.size() == count;
  }

 private:
  bool has(std::size_t fault) const { return std::ranges::binary_search(failing_, fault); }
  // failing_ is the beginning of the plan and then `found`. The length of that beginning.
  std::size_t prefix(const Kept& found) const { return failing_.size() - found.size(); }

  Kept without(std::size_t position) const {
    Kept rest = failing_;
    rest.erase(rest.begin() + static_cast<std::ptrdiff_t>(position));
    return rest;
  }

  // A candidate that has the failure becomes failing_.
  bool fails(const Kept& candidate) {
    if (!tried_.contains(candidate)) {
      const std::optional<Verdict> verdict = is_over_ ? std::nullopt : experiment_(candidate);
      if (!verdict) {
        is_over_ = true;
        return false;
      }
      tried_.emplace(candidate, *verdict);
    }
    const Verdict& verdict = tried_.at(candidate);
    const bool same = alike(verdict, trace_.verdict);
    if (same) {
      keep(candidate, verdict);
    }
    return same;
  }

  // Nothing that happens after a violation of safety can change it.
  void keep(Kept faults, const Verdict& verdict) {
    std::erase_if(faults, [&](std::size_t fault) {
      return verdict.outcome == Outcome::safety_violated &&
             trace_.plan.faults[fault].at_ms * 1000 > verdict.at_us;
    });
    failing_ = std::move(faults);
  }

  const Trace& trace_;
  const Experiment& experiment_;
  Kept failing_;
  std::map<Kept, Verdict> tried_;
  bool is_over_ = false;
};

}  // namespace

bool alike(const Verdict& a, const Verdict& b) {
  const auto without_numbers = [](Verdict verdict) {
    std::erase_if(verdict.message, [](char c) { return c >= '0' && c <= '9'; });
    return verdict;
  };
  return same_failure(without_numbers(a), without_numbers(b));
}

Needed find_needed(const Trace& trace, const Experiment& experiment) {
  FaultSearch search(trace, experiment);
  search.reduce();
  while (!search.needs_each()) {
  }
  return search.result(true);
}

Needed check_needed(const Trace& trace, const Experiment& experiment) {
  FaultSearch search(trace, experiment);
  return search.result(search.may_need_all() && search.needs_each());
}

}  // namespace traces
