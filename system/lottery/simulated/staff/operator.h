// The staff who run the lottery. They change the price and the end of a draw that is on sale, make
// mistakes that the ledger must refuse (mistakes.h), and sometimes end a sale at once. They release
// jobs that were parked, because a winner may wait for one. They write a notice beside each result
// that is published, and correct it when they have mistyped. Until the last draw has closed, they
// also take replicas of the ledger out of service and put them back (maintenance.h). The host's
// random numbers decide what they do.
//
// They do not repeat a command whose outcome is unknown, because the next read of the draw shows
// it.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "system/env/task_group.h"
#include "system/lottery/simulated/staff/maintenance.h"
#include "system/lottery/simulated/staff/treasurer.h"
#include "system/lottery/simulated/staff/warden.h"
#include "system/lottery/ledger/ledger_client.h"

namespace lottery {

struct OperatorOptions {
  LedgerMembers ledger;
  std::vector<std::string> draws;  // ids
  std::vector<env::Endpoint> desks = {};  // for the treasurer; empty: there is no provider
  std::vector<env::Endpoint> apps = {};   // for the warden
  std::vector<std::string> watched =
      {};  // ... and the users whom he may block; empty: there is none
  std::optional<PaymentOptions> payments = {};  // for the warden
  std::vector<env::Endpoint> banks = {};        // likewise
  bool is_beside_script = false;  // they only release jobs, and settle payouts that are stuck
};

class Operator {
 public:
  // The returned object is the process's root.
  static std::shared_ptr<Operator> start(env::Env& env, OperatorOptions options);

  Operator(env::Env& env, OperatorOptions options);

  // Stops the work on all draws, and finishes the maintenance that is under way.
  env::awaitable<void> drain(env::Instant deadline);

 private:
  env::awaitable<void> watch(std::string draw);
  // Reads why jobs were parked, and gives them another chance.
  env::awaitable<void> tend_jobs();
  env::awaitable<Command> decide(DrawView draw);
  // `draw`: as they saw it when they decided.
  env::awaitable<void> act(Command command, DrawView draw);
  // Now and then, between the end of the sale and the result.
  env::awaitable<void> lose_patience(std::string draw);
  // Somebody wants to hurry a closed draw and types the figures himself.
  env::awaitable<void> seal_by_hand(std::string draw);
  // Waits until the result is published.
  env::awaitable<void> write_notice(std::string draw);

  env::Env& env_;
  const OperatorOptions options_;
  LedgerClient ledger_;
  Maintenance maintenance_;
  std::optional<Treasurer> treasurer_;
  std::optional<Warden> warden_;
  std::size_t open_draws_ = 0;  // that are being watched
  env::TaskGroup work_;
};

}  // namespace lottery
