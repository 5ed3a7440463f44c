// L15: until a fault strikes, one planner keeps the lock and plans every few seconds, with few
// entries of the log. It knows how many requests come and expects no rush where none follows. What
// it decides reaches the edges and the provider. A spare server that has started is used, and one
// is stopped only when no edge uses it.
//
// Oracle: the locks and plans of the reference, the requests that reach the edges, and the starts
// and ends of app servers. Blind: a forecast that is too low, which L7 judges.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "properties/evidence/before_faults.h"

namespace properties {

class Planning final : public BeforeFaults {
 private:
  struct Forecast {
    simnet::Time at;
    std::int64_t expected = 0;  // requests per second
  };

  void judge(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override;
  void on_command(simnet::Time at, const lottery::Command& command, const lottery::Reply& reply);
  void on_planned(simnet::Time at, const lottery::FleetPlanned& planned);
  void judge_measurement(simnet::Time at, const lottery::FleetPlanned& planned);
  void judge_forecasts(simnet::Time at);
  void on_applied(const lottery::FleetApplied& applied);
  // Nobody need carry out the last plan any more.
  void drop_the_plan();
  void on_spares(const lottery::SparesKnown& known);

  std::map<std::string, std::vector<std::string>> spares_;  // that each edge may use
  std::vector<simnet::Time> requests_;
  std::vector<simnet::Time> held_back_;  // requests, by the waiting room
  std::deque<Forecast> forecasts_;       // whose time has not come
  std::set<std::string> planners_;       // that have planned so far
  std::string planner_;                  // the last of them
  simnet::Time planned_at_;
  std::int64_t rounds_ = 0;                 // of this planner
  std::size_t wanted_ = 0;                  // spares
  std::size_t running_ = 0;                 // spares, as the provider was told
  bool has_changed_ = false;                // the plan, since the lock was last renewed
  std::optional<simnet::Time> granted_at_;  // null: the lock is free
  simnet::Time renewed_at_;
  // Until then a replica that staff have taken out may show a planner a lease that has ended.
  simnet::Time old_news_until_;
};

}  // namespace properties
