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
  std::string_view id() const override { return "S79"; }
  std::string_view statement() const override {
    return "a sign-in is cached for two seconds, and longer only while the ledger is silent";
  }
  void on_tracepoint(const Context& context, const probe::Tracepoint& point) override;

 private:
  // When the ledger was last asked about each sign-in. Null: it has ended.
  using Cache = std::map<std::string, std::optional<simnet::Duration>>;

  void on_lookup(const Context& context, const lottery::LoginLookedUp& looked);

  PerProcess<Cache> caches_;
};

}  // namespace properties
