// Simulates what a restore loses. It makes charges, refunds, payouts and checkouts at the provider
// in the lottery's name, for ids that no entry of the log has. To the desks this looks the same as
// the work of a lottery that went on after its last backup. It makes others in the name of another
// lottery, which the desks must leave alone. S83 judges both.
#pragma once

#include <string>
#include <vector>

#include "system/lottery/payments/stripe.h"
#include "system/traffic/callers.h"

namespace lottery {

class LostPayments {
 public:
  LostPayments(env::Env& env, const PaymentOptions& options);

  // A few, once each: what the provider does not answer may or may not exist.
  env::awaitable<void> make_some(std::string user);
  env::awaitable<void> let_neighbour_pay();
  // Tells the oracle what the confirmation must have dealt with.
  env::awaitable<void> report_confirmed();

 private:
  PaymentView announce(const std::string& kind, std::string user);
  env::awaitable<void> charge(bool is_refunded);

  env::Env& env_;
  Stripe provider_;
  Stripe neighbour_;
  std::vector<std::string> payouts_;  // that the provider has made
  std::vector<PaymentView> checkouts_;
};

// Makes a charge at the built-in bank that the ledger does not know. L14 demands its report.
env::awaitable<void> lose_charge_at_bank(env::Env* env, traffic::HttpCaller* bank);

}  // namespace lottery
