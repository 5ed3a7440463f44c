// The server of the beacon: GET /v1/rounds/<round> returns a BeaconValue, or 404 as long as the
// round is not published. Round r is published when r periods of Unix time have passed on the
// beacon's own clock.
//
// The first chain of values ends with `last_round`; others of kRoundsPerChain follow it. With
// `?for=<later round>` the value is that to which the later round's value will lead, also when that
// round belongs to the next chain.
//
// GET /v1/quicknet/<round> asks a relay of that public beacon, and returns its signature as the
// value; 503 when the relay has none that the chain's public key verifies.
//
// The setting beacon.late_ms (env::Env::setting) delays every publication.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <string>

#include "system/env/env.h"
#include "system/lottery/beacon/beacon_chain.h"
#include "system/rpc/http.h"

namespace lottery {

inline constexpr std::int64_t kRoundsPerChain = 100'000;

struct BeaconOptions {
  std::string secret;
  std::int64_t period_us = 30'000'000;
  std::int64_t last_round = 0;  // of the first chain
  env::Endpoint relay = {};     // of drand
};

class Beacon {
 public:
  // Listens. The returned object is the process's root.
  static std::shared_ptr<Beacon> start(env::Env& env, BeaconOptions options);

  Beacon(env::Env& env, const BeaconOptions& options);

  env::awaitable<void> drain(env::Instant deadline);

 private:
  env::awaitable<rpc::HttpResponse> handle(rpc::HttpRequest request);
  env::awaitable<rpc::HttpResponse> ask_relay(std::int64_t round, bool is_due);
  const BeaconChain& chain_of(std::int64_t round);

  env::Env& env_;
  const BeaconOptions options_;
  std::map<std::int64_t, BeaconChain> chains_;  // that were asked for, by number
  rpc::ServerPtr server_;
};

}  // namespace lottery
