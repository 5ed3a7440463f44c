// The aimed search, for `test` and for `fuzz`. It hands out the rounds of the planner (planner.h),
// and begins the next one when all runs of a round have ended, in whatever order.
#pragma once

#include <deque>
#include <map>
#include <set>

#include "properties/engine/search/aimed/planner.h"
#include "properties/engine/search/search.h"

namespace fuzz {

class AimedRounds final : public search::Search {
 public:
  struct Options {
    aim::Planner::Share share = {};
    unsigned repeat_percent = 0;
    // What an earlier campaign has stored of this run, as aim::to_text() wrote it. Such a run is
    // not made again, so a campaign goes on where the last one has ended. May be empty.
    std::function<std::string(const Task&)> recall = {};
    // Stores that text, once the planner has learned from the run. May be empty.
    std::function<void(const Task&, const std::string& seen)> remember = {};
  };

  // Ownership: `aiming` outlives it.
  AimedRounds(const Aiming& aiming, Options options);

  std::optional<runs::Recipe> next() override { return next_task(); }
  bool learn(const runs::Run& run) override;

  // Null: the search is over, or its next round depends on runs that are under way.
  std::optional<Task> next_task();
  bool is_over() const { return is_over_; }

  bool has_priority_list() const { return planner_.has_priority_list(); }
  aim::Coverage counts() const { return planner_.counts(); }
  // Also learns from the runs that have ended before an earlier one. Call it last.
  aim::Coverage finish();
  // Scenario and seed of the runs that were recalled.
  const std::set<std::pair<std::size_t, std::uint64_t>>& skipped() const { return skipped_; }

 private:
  void begin_round();
  void learn_in_order();
  void teach(std::size_t index, std::optional<aim::Seen> seen);
  std::size_t index_of(const Task& task) const;

  const Aiming& aiming_;
  const Options options_;
  aim::Planner planner_;
  bool is_over_ = false;
  std::uint64_t planned_ = 0;  // runs; two of them may have the same plan
  std::set<std::pair<std::size_t, std::uint64_t>> skipped_;
  std::vector<Task> round_;
  std::deque<std::size_t> waiting_;  // indices in the round
  std::set<std::size_t> complete_;   // those that were made now, and need not be made again
  std::size_t learned_ = 0;          // the planner knows so many runs of the round
  std::map<std::size_t, std::optional<aim::Seen>> ended_;  // later ones
};

}  // namespace fuzz
