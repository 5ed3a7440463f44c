// What each server of a cluster may ask of the others. A caller is known by the name in its
// certificate, and the deployment gives that name a role. The empty name is a service of the same
// process, and may do anything, as may the operators. Any other name may do nothing.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "system/lottery/deployment/sites.h"
#include "system/lottery/protocol/ledger_call.h"

namespace lottery {

class Rights {
 public:
  // `operators`: the name in their certificate.
  Rights(const std::vector<Site>& sites, std::string operators);

  bool may_connect(const std::string& caller, Role callee, std::uint16_t port) const;
  bool may_ask_ledger(const std::string& caller, const LedgerCall& call) const;
  bool may_ask_app(const std::string& caller, std::string_view target) const;

 private:
  bool may_all(const std::string& caller) const { return caller.empty() || caller == operators_; }
  std::optional<Role> role_of(const std::string& caller) const;

  std::map<std::string, Role> roles_;
  std::string operators_;
};

}  // namespace lottery
