// Staff who do one job of a scene on purpose, where the others (operator.h) act at random. Two
// clerks work on the same case at the same time, each at the desk of another app server.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "system/env/task_group.h"
#include "system/lottery/ledger/ledger_client.h"
#include "system/lottery/simulated/staff/drill_kind.h"
#include "system/lottery/simulated/staff/lost_payments.h"
#include "system/traffic/callers.h"

namespace lottery {

struct DrillOptions {
  DrillKind kind = DrillKind::none;  // REQUIRES: neither none nor contract
  env::Duration begins_after{};
  LedgerMembers ledger;
  std::vector<env::Endpoint> desks;
  env::Endpoint bank;
  std::optional<PaymentOptions> payments;  // REQUIRES: the refunds and the restores have them
  std::string customer;                    // to whose balance a lost payment may be booked
  std::function<void()> on_old_records;    // called when they exist, so that the ledger may start
};

class Drill {
 public:
  // It begins to work. The object is the process's root.
  Drill(env::Env& env, DrillOptions options);

 private:
  enum class Until : std::uint8_t { confirmed, for_ever };

  env::awaitable<void> work();
  env::awaitable<void> refund_all();
  env::awaitable<void> refund(std::size_t desk, std::string purchase);
  env::awaitable<void> restore();
  env::awaitable<void> restore_often();
  env::awaitable<void> wait_for_the_provider();
  env::awaitable<void> mark_restored();
  env::awaitable<void> reconcile(std::size_t desk, Until until);
  env::awaitable<void> settle(std::size_t desk, StrayView stray);
  env::awaitable<void> leave_old_records();
  env::awaitable<void> wait_for_the_start();
  // Repeats the request until the desk has answered it with less than 500.
  env::awaitable<Reply> insist(std::size_t desk, std::string target, std::string body);

  env::Env& env_;
  const DrillOptions options_;
  const env::Instant begins_at_;
  LedgerClient ledger_;
  traffic::HttpCaller desks_;
  std::optional<LostPayments> lost_;
  std::uint64_t ways_ = 0;  // random; see settle()
  env::TaskGroup work_;
};

}  // namespace lottery
