// The capacity planner: it decides how many app servers should run, and sees to it (fleet.h).
// Several planners run, and only the one that holds the ledger's lock makes plans. A holder that
// was paused past its lease may still believe that it holds the lock, so every plan carries the
// lock's token, and the ledger refuses a plan whose token is not the holder's (locks.h).
//
// The other planners check whether the holder renews its lease, and request the lock only when it
// does not, because even a refused request is an entry of the log.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "system/env/task_group.h"
#include "system/lottery/controller/fleet.h"
#include "system/lottery/ledger/ledger_client.h"

namespace lottery {

struct PlannerOptions {
  LedgerMembers ledger;
  FleetOptions fleet = {};
};

// What is stored in the ledger under the resource "capacity".
struct CapacityPlan {
  std::vector<std::string> spares;  // app servers that should run beside those that always do
  std::int64_t users = 0;           // that were here when it was made
  std::int64_t at_index = 0;        // of the log
};
BOOST_DESCRIBE_STRUCT(CapacityPlan, (), (spares, users, at_index))

class Planner {
 public:
  // The returned object is the process's root.
  static std::shared_ptr<Planner> start(env::Env& env, PlannerOptions options);

  Planner(env::Env& env, PlannerOptions options);

  // Gives the lock back, so that another planner need not wait for the end of its lease.
  env::awaitable<void> drain(env::Instant deadline);

 private:
  env::awaitable<void> plan_loop();
  env::awaitable<void> take_lock();
  env::awaitable<bool> is_taken();
  // Writes the plan and renews the lock, in one call to the ledger, if the plan has changed or the
  // lease is about to end. Then it has the plan carried out.
  env::awaitable<void> plan();
  struct Next {
    CapacityPlan plan;
    std::int64_t generation = 0;
    bool changes = false;  // other servers should run than by the plan that the ledger has
  };
  // Null when the last plan cannot be read from the ledger.
  env::awaitable<std::optional<Next>> next_plan();

  env::Env& env_;
  LedgerClient ledger_;
  Fleet fleet_;
  std::int64_t token_ = 0;  // 0: this planner does not believe that it holds the lock
  std::int64_t watermark_ = 0;
  env::Instant surely_until_{};    // that this planner holds the lock
  std::int64_t lease_end_us_ = 0;  // of the holder, at the last look
  env::Instant renewed_at_{};      // the first look that found it there
  env::TaskGroup rounds_;
  env::Condition ending_;
  bool is_unanswered_ = false;  // the last request for the lock, which may have been granted
  bool draining_ = false;
};

}  // namespace lottery
