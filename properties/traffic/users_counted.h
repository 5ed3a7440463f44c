// S25: the number of users that the planner believes to be here is right, up to those who came or
// went in the last seconds. A user who has moved to another edge counts once, and users of an edge
// that has vanished are forgotten.
//
// Phones with a WebSocket are counted apart: without faults exactly, once nobody has come or gone
// for a while.
//
// Oracle: when the browsers asked and were answered. A user whose latest answer is young must be
// counted, if every edge could be asked; one who has asked nothing for long must not.
//
// Oracle: when browsers asked and were answered. Blind: users of an edge that the planner cannot
// reach.
#pragma once

#include <map>
#include <set>
#include <string>

#include "properties/evidence/property.h"

namespace properties {

class UsersCounted final : public Property {
 public:
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override;
  void at_end(const FinalState& final, const Reference& reference) override;

 private:
  void judge(simnet::Time at, const lottery::FleetPlanned& planned);

  std::map<std::string, simnet::Time> asked_;     // the latest request of each user
  std::map<std::string, simnet::Time> answered_;  // the latest answer
  std::map<std::string, simnet::Time> edges_;     // when their processes started
  std::set<std::string> connected_;               // phones
  simnet::Time moved_{};                          // when the last of them came or went
  std::uint64_t phones_counted_ = 0;
  std::string miscounted_;  // the first time; empty: never
  simnet::Time miscounted_at_{};
};

}  // namespace properties
