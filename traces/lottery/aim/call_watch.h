// Lets aimed faults strike in a universe, by telling its nemesis of each call.
#pragma once

#include "properties/engine/search/aimed/sync_points.h"
#include "properties/engine/search/aimed/watch.h"
#include "properties/lottery/universe/universe.h"

namespace cli {

// Calls are those of HTTP, those to the ledger, and the syncs of ledger, bank and provider.
// Messages of Raft are none.
class CallWatch {
 public:
  // REQUIRES: the universe has not run yet, and this outlives it.
  CallWatch(properties::Universe& universe, const properties::Scenario& scenario);

  // `observer` hears of each request and response that is about to leave its sender.
  void observe(std::function<void(const faults::PassingCall&)> observer);
  aim::Seen seen(const aim::Targets& targets, simnet::Time until) const;

 private:
  simnet::World& world_;
  traces::Redactor redactor_;  // a universe has no secrets
  aim::Watch watch_;
  aim::SyncPoints syncs_;
};

}  // namespace cli
