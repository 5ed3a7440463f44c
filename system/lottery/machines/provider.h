// The provider of machines, a third party: it starts and stops the spare app servers.
//
//   PUT /v1/fleet {generation, servers}   these spares should run, and no others
//
// A request of an older generation than one that was accepted is refused with 409, also after a
// restart: who sends it has missed that others decide now. A machine needs time to boot, and some
// fail to; then the provider tries again.
//
// Settings (env::Env::setting): provider.boot_ms, how long a machine takes to boot instead of
// kBoot; provider.refuse_ppm, the share of requests answered with 503; provider.dud_ppm, the share
// of machines that do not boot at the first try.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "system/env/task_group.h"
#include "system/lottery/protocol/fleet.h"
#include "system/lottery/machines/machines.h"
#include "system/rpc/http.h"
#include "system/store/saved_text.h"

namespace lottery {

class Provider {
 public:
  static constexpr env::Duration kBoot = std::chrono::seconds(8);

  // `spares`: the sites whose machines it has. The returned object is the process's root; null
  // after fail_stop. Ownership: `machines` outlives it.
  static std::shared_ptr<Provider> start(env::Env& env, Machines& machines,
                                         std::vector<std::string> spares);

  Provider(env::Env& env, Machines& machines, std::vector<std::string> spares);
  env::awaitable<void> drain(env::Instant deadline);

 private:
  env::awaitable<rpc::HttpResponse> handle(rpc::HttpRequest request);
  rpc::HttpResponse take(const FleetRequest& request);
  // Makes the machines as they should be. A machine that is booting is left alone.
  void apply();
  env::awaitable<void> boot(std::string site);
  bool fails(std::string_view setting);

  env::Env& env_;
  Machines& machines_;
  const std::vector<std::string> spares_;  // all that there are
  store::SavedText memory_;                // wanted_
  FleetRequest wanted_;
  std::vector<std::string> booting_;
  env::TaskGroup boots_;
  rpc::ServerPtr server_;
};

}  // namespace lottery
