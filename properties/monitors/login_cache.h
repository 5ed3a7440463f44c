// S79: a sign-in is cached for two seconds, and longer only while the ledger is silent. S54 cannot
// tell why a server believes a sign-in, so it always allows the longer time.
//
// Oracle: what the ledger has told this process. Blind: whether that was true (S54).
#pragma once

#include "properties/monitors/monitor.h"
#include "system/lottery/accounts/tracepoints.h"

namespace properties {

class LoginCache final : public Monitor {
 public:
  void on_tracepoint(const Context& context, const probe::Tracepoint& point) override;

 private:
  // When the ledger was last asked about each sign-in. Null: it has ended.
  using Cache = std::map<std::string, std::optional<simnet::Duration>>;

  void on_lookup(const Context& context, const lottery::LoginLookedUp& looked);

  PerProcess<Cache> caches_;
};

}  // namespace properties
