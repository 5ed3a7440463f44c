// Staff who take the steps of a script in their order, where the others (operator.h) act at random.
// They repeat each request until it has a definite response, and go on after a refusal.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "system/env/async.h"
#include "system/env/task_group.h"
#include "system/lottery/ledger/ledger_client.h"
#include "system/lottery/simulated/staff/staff_step.h"
#include "system/traffic/callers.h"

namespace lottery {

struct ScriptedStaffOptions {
  LedgerMembers ledger;
  std::vector<env::Endpoint> desks;
  std::vector<std::string> draws;  // in the order in which they close
};

class ScriptedStaff {
 public:
  // It begins to work. The object is the process's root. Ownership: `script` outlives it.
  ScriptedStaff(env::Env& env, ScriptedStaffOptions options, StaffScript& script);

  // Call this when the script has got a further step.
  void wake() { has_step_.notify_all(); }

 private:
  env::awaitable<void> work();
  // These return false if a response was missing, so that the step must be repeated.
  env::awaitable<bool> take(StaffStep step);
  env::awaitable<bool> refund(std::string user);
  env::awaitable<bool> decide_disputes(StaffStep step);
  env::awaitable<bool> change_sale(StaffStep step);
  env::awaitable<bool> post(std::string target, std::string body);

  env::Env& env_;
  const ScriptedStaffOptions options_;
  StaffScript& script_;
  LedgerClient ledger_;
  traffic::HttpCaller desks_;
  std::size_t desk_ = 0;  // the one that has responded last
  env::Condition has_step_;
  env::TaskGroup work_;
};

}  // namespace lottery
