// S24: nobody is left with too few app servers because a planner knew too little. The number of
// servers falls only when every edge was heard and the rest can carry what users ask for, never
// below those that always run; and the provider never goes back to an older plan.
//
// Oracle: the requests that reach the edges, counted here. Blind: servers that crash.
#pragma once

#include <deque>

#include "properties/evidence/property.h"

namespace properties {

class FleetDiscipline final : public Property {
 public:
  bool waits_for_its_case() const override { return true; }
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override;

 private:
  void judge(simnet::Time at, const lottery::FleetPlanned& planned);

  std::deque<simnet::Time> requests_;  // of the last ten seconds
  std::int64_t generation_ = 0;        // as last applied
};

}  // namespace properties
