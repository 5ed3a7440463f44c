// How many app servers should run. Pure arithmetic: the fleet (fleet.h) measures and acts.
//
// A machine boots in eight seconds, and a rush begins within one. So the planner looks ahead: it
// takes what came at the same distance from the close of earlier draws, and how that grew with the
// jackpot. The greater of the forecast and the present load counts, and more is added when there
// never was such a jackpot.
#pragma once

#include <cstdint>

#include "system/env/env.h"

namespace lottery {

struct FleetLimits {
  std::int64_t floor = 0;                // servers that always run
  std::int64_t most = 0;                 // with the spares
  std::int64_t requests_per_server = 0;  // per second, that one is planned for; 0: never scale
};

// What the servers have to carry, in requests per second.
struct Demand {
  std::int64_t now = 0;       // as measured; of an edge that does not answer, the last known value
  std::int64_t expected = 0;  // until a server that is ordered now would be ready
  bool complete = true;       // every edge has answered
};

// The rules are those of Kubernetes' autoscaler. A difference of less than a tenth changes nothing.
// More servers come at once, but at most twice as many, or four. Fewer come one at a time, after
// half a minute in which they would always have been enough, and only while everything was
// measured: who measures nothing must not conclude that nobody is there.
class Scaler {
 public:
  explicit Scaler(FleetLimits limits) : limits_(limits) {}

  // `servers`: how many there should be up to now. Returns how many there should be from now on.
  std::int64_t decide(std::int64_t servers, const Demand& demand, env::Instant now);

  const FleetLimits& limits() const { return limits_; }

 private:
  FleetLimits limits_;
  env::Instant busy_at_{};  // when all servers were last needed, as far as known
};

}  // namespace lottery
