// Decides which aims may share a run. That is far cheaper than a run for each, but their faults
// must not hide each other.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <vector>

#include "properties/engine/search/aimed/aims.h"

namespace aim {

// Each of its faults concerns one request, and delays it by a second at most. Other faults change
// the course of a whole run, and a restart is slow too. So the two sorts do not share a run.
bool is_narrow(const Aim& aim);

// Undoes the moves of Pack::add(), because the call that has stood in may not exist in this run.
// False: there were none.
bool move_back(Aim& aim);

// Steps of a clock are never undone, so a run has at most one.
bool steps_a_clock(const std::vector<faults::Fault>& faults);

class Pack {
 public:
  // `spares_first`: all other faults strike later than the first aim, so that it meets the run for
  // which it was planned. Ownership: `targets` and all aims outlive it.
  Pack(const Aim& first, const Targets& targets, bool spares_first);

  // False: it does not fit. To make it fit, its faults may be moved to other calls of Aim::choices.
  bool add(Aim& aim);

 private:
  bool may_share(const Aim& aim, const Aim& other) const;
  // For each of Aim::choices, the index of a call. Null: some fault has none left.
  std::optional<std::vector<std::size_t>> choose_calls(const Aim& aim) const;
  void note(const Aim& aim);

  const Targets& targets_;
  std::int64_t free_from_us_ = 0;
  std::vector<const Aim*> aims_;
  std::size_t faults_ = 0;
  std::set<std::int64_t> struck_works_;
  std::set<std::int64_t> reserved_works_;  // those of them that no other fault may strike
};

}  // namespace aim
