// The aimed search (traces/aim/search.h) as tasks of a campaign. The database keeps what each run
// has shown. A later campaign of the same build and scenario plans the same runs, finds
// them there, and so goes on where the earlier one has ended.
#pragma once

#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "traces/aim/search.h"
#include "traces/fuzz/campaign.h"
#include "traces/fuzz/runs.h"

namespace fuzz {

class AimedRounds {
 public:
  // For the first scenario of the campaign. Ownership: both arguments outlive it.
  AimedRounds(const aim::Targets& targets, const aim::Search::Share& share, Campaign& campaign);

  // False: the search is over. REQUIRES: end_round() has followed the last call.
  bool begin_round();
  // Null: all runs of the round have begun.
  std::optional<Task> next();
  void take(const Done& done);
  void end_round();
  aim::Coverage coverage() const { return search_.coverage(); }
  // Those of the runs that the database had already.
  const std::set<std::uint64_t>& skipped_seeds() const { return skipped_seeds_; }

 private:
  const aim::Targets& targets_;
  Campaign& campaign_;
  aim::Search search_;
  std::uint64_t planned_ = 0;  // runs; two of them may have the same plan
  std::set<std::uint64_t> skipped_seeds_;
  std::vector<Task> round_;
  std::deque<std::size_t> waiting_;          // indices in the round
  std::map<std::size_t, std::string> seen_;  // of the runs that have ended
};

}  // namespace fuzz
