// Lets aimed faults strike in a universe, by telling its nemesis of each call.
#pragma once

#include "properties/universe/universe.h"
#include "traces/search/aimed/watch.h"

namespace cli {

// Calls are those of HTTP and those to the ledger. Messages of Raft are none.
class CallWatch {
 public:
  // REQUIRES: the universe has not run yet, and this outlives it.
  explicit CallWatch(properties::Universe& universe);

  const aim::Watch& calls() const { return watch_; }

 private:
  traces::Redactor redactor_;  // a universe has no secrets
  aim::Watch watch_;
};

}  // namespace cli
