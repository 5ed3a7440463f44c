// Random commands about a payment provider for the twin test (twin_commands.h has the others).
#pragma once

#include <array>
#include <iterator>
#include <string>

#include "properties/lottery/reference/ledger.h"

namespace properties {

inline constexpr int kPaymentKinds = 22;

inline lottery::Command payment_command(const ReferenceLedger& state, int kind, int a, int b,
                                        int c) {
  const auto pick = [](const auto& all, int n) {
    return *std::next(all.begin(), n % std::ssize(all));
  };
  // Mostly an open payment.
  const std::string key = state.payments().empty() || a % 41 == 0 ? "charge-p9999.0-1"
                          : a % 3 != 0 && !state.open_payments().empty()
                              ? pick(state.open_payments(), a / 3)
                              : pick(state.payments(), a / 3).first;
  const auto found = state.payments().find(key);
  const Payment payment =
      found == state.payments().end() ? Payment{"charge", {9999, 0}} : found->second;
  const std::int64_t since_us = payment.since_us + (b % 37 == 0 ? 1 : 0);
  const std::string object = b % 23 == 0 ? "" : (b % 7 == 0 ? "other-" : "of-") + key;
  const std::string reason = c % 19 == 0 ? "" : "because";
  if (kind < 1) {
    return lottery::UseProvider{1'000'000LL * (b % 40), 1'000'000LL * (c % 20)};
  }
  if (kind < 4) {
    return lottery::LeasePayments{"w", a % 7 - 1};
  }
  if (kind < 12) {
    const std::array states{"open",   "open",   "succeeded", "succeeded", "succeeded",
                            "failed", "failed", "disputed",  "maybe"};
    return lottery::RecordPayment{key,
                                  since_us,
                                  pick(states, c),
                                  object,
                                  c % 29 == 0 ? "" : object,
                                  c % 2 == 0 ? "" : "http://pay"};
  }
  if (kind < 13) {
    return lottery::RecordDispute{key, since_us,
                                  b % 17 == 0 ? "" : "dp-" + std::to_string(b % 3) + key, c - 9,
                                  pick(std::array{"open", "won", "lost", "open", "odd"}, c)};
  }
  if (kind < 18) {
    const TableRows provider = state.rows("provider");
    const Purchase* const purchase = state.purchase(payment.place.text());
    const auto payout = state.payouts().find(payment.place);
    const std::int64_t amount = purchase != nullptr               ? purchase->price
                                : payout != state.payouts().end() ? payout->second.amount
                                                                  : 5;
    const std::array kinds{"charge",  "refund",           "refund_failure", "payout",
                           "dispute", "dispute_reversal", "other",          "gift"};
    return lottery::RecordMovement{provider.empty() || a % 13 == 0 ? "" : provider.front().back(),
                                   c % 31 == 0 ? "" : "txn-" + std::to_string(c % 50),
                                   b % 3 != 0 ? payment.kind : pick(kinds, b / 3),
                                   key,
                                   since_us,
                                   object,
                                   amount + (c % 11 == 0 ? 1 : 0),
                                   c % 9 - 2};
  }
  if (kind < 19) {
    const bool is_any = b % 2 == 0 && !state.purchases().empty();
    return lottery::RefundPurchase{
        is_any ? pick(state.purchases(), a).second.text : payment.place.text(), "sue", reason};
  }
  if (kind < 21) {
    return lottery::DecideDispute{
        state.disputes().empty() || a % 11 == 0 ? "dp-x" : pick(state.disputes(), a).first, b - 20,
        "sue", reason};
  }
  return lottery::ReturnPayout{
      state.payouts().empty() ? "w9999.0" : state.payouts().rbegin()->second.text, "sue", reason};
}

}  // namespace properties
