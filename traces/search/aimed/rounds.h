// The aimed search (traces/search/aimed/planner.h) as tasks of a campaign. The database keeps what each run
// has shown. A later campaign of the same build and scenario plans the same runs, finds
// them there, and so goes on where the earlier one has ended.
#pragma once

#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "traces/fuzz/campaign.h"
#include "traces/runs/runs.h"
#include "traces/search/aimed/planner.h"
#include "traces/search/seeds/schedule.h"

namespace fuzz {

// What a subject offers to the aimed search.
struct Aiming {
  std::vector<aim::Targets> scenes;
  // True: they are smaller than the campaign's scenarios, so seeds run beside them from the start,
  // and their seeds follow from the seed base. False: they come first, and begin at seed 1.
  bool is_beside_seeds = false;
};

class AimedRounds {
 public:
  // Ownership: `aiming` and `campaign` outlive it.
  AimedRounds(const Aiming& aiming, const ScheduleOptions& schedule, Campaign& campaign);

  // Null: the search is over, or its next round depends on runs that are under way.
  std::optional<Task> next();
  void take(const Done& done);
  bool is_over() const { return is_over_; }
  // Learns from the runs of the round that have ended. Call it last.
  aim::Coverage finish();
  aim::Coverage counts() const { return search_.counts(); }
  // Scenario and seed of the runs that the database had already.
  const std::set<std::pair<std::size_t, std::uint64_t>>& skipped() const { return skipped_; }

 private:
  void begin_round();
  void end_round();

  const Aiming& aiming_;
  Campaign& campaign_;
  aim::Search search_;
  bool is_over_ = false;
  std::uint64_t planned_ = 0;  // runs; two of them may have the same plan
  std::set<std::pair<std::size_t, std::uint64_t>> skipped_;
  std::vector<Task> round_;
  std::deque<std::size_t> waiting_;          // indices in the round
  std::map<std::size_t, std::string> seen_;  // of the runs that have ended
};

}  // namespace fuzz
