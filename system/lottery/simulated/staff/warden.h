// The simulated staff who decide who may buy. They sign in as a manager and use the routes of the
// back office (payments/desk.h): they block users, check identities, stop sales, correct balances,
// and undo each of these after a few seconds. Somebody without a role tries the same. They also
// rehearse a restore, and settle the payments that it has lost (lost_payments.h).
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "system/lottery/ledger/ledger_client.h"
#include "system/lottery/simulated/staff/lost_payments.h"
#include "system/traffic/callers.h"

namespace lottery {

class Warden {
 public:
  // `apps`: the HTTP ports of the app servers. `users`: their names. `banks`: the built-in one.
  Warden(env::Env& env, const LedgerMembers& ledger, const std::vector<env::Endpoint>& apps,
         std::vector<std::string> users, const std::optional<PaymentOptions>& payments,
         const std::vector<env::Endpoint>& banks = {});

  // Never returns.
  env::awaitable<void> work();

 private:
  // Until it is answered. An empty `user`: at the port for operators.
  env::awaitable<Reply> insist(std::string user, std::string deed, std::string body);
  env::awaitable<Reply> mark(std::string user, std::string mark, bool is_set);
  env::awaitable<Reply> rule(std::string rule, std::int64_t value);
  env::awaitable<void> correct_balance(std::string user);
  env::awaitable<void> slip();
  env::awaitable<void> begin_rehearsal(std::string user);
  // Also one that an earlier process has begun. False: payouts are left to settle.
  env::awaitable<bool> end_rehearsal(std::string user);
  bool may_lose() const { return lost_ && losses_left_ > 0; }
  env::awaitable<int> confirm_restore();
  // `customer`: may be empty.
  env::awaitable<Reply> settle(std::string movement, std::string customer);

  env::Env& env_;
  LedgerClient ledger_;
  traffic::HttpCaller apps_;
  traffic::HttpCaller desks_;
  const std::vector<std::string> users_;
  std::optional<LostPayments> lost_;         // null: there is no provider
  std::optional<traffic::HttpCaller> bank_;  // the built-in one, if it moves the money
  int losses_left_ = 3;  // like faults they must end, or the universe never comes to rest
  std::int64_t requests_ = 0;
};

}  // namespace lottery
