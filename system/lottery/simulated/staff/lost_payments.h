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
  // A charge, a checkout and a payout.
  env::awaitable<void> make_one_of_each(std::string user);
  // One in each state that a payment can have at the provider. `user`: who gets a payout.
  env::awaitable<void> make_all(std::string user);
  env::awaitable<void> let_neighbour_pay();
  // An unpaid intent, of this lottery or its neighbour. False: the provider has not made it.
  env::awaitable<bool> leave_a_record(bool is_of_neighbour);
  // Tells the oracle what the confirmation must have dealt with.
  env::awaitable<void> report_confirmed();

 private:
  PaymentView announce(const std::string& kind, std::string user);
  // `card`: empty for a random one.
  env::awaitable<void> charge(bool is_refunded, std::string card);
  env::awaitable<void> open_checkout();
  // `is_named`: whether the provider is told who `user` is.
  env::awaitable<void> pay_out(std::string user, bool is_named);
  env::awaitable<void> pay_as_neighbour(std::string card);

  env::Env& env_;
  Stripe provider_;
  Stripe neighbour_;
  std::vector<std::string> payouts_;  // that the provider has made
  std::vector<PaymentView> checkouts_;
};

// A charge or payout with a random amount, whose id no entry of the log has.
PaymentView invent_payment(env::Env& env, const std::string& kind);

// Makes a charge at the built-in bank that the ledger does not know. L14 demands its report.
// False: the bank has not confirmed it.
env::awaitable<bool> lose_charge_at_bank(env::Env* env, traffic::HttpCaller* bank);

}  // namespace lottery
