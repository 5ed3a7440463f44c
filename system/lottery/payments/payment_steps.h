// What a cashier decides about a payment, step by step. These are pure functions, so that
// `drawproof prove` runs the same code as the cashier. docs/lottery/architecture.md has the
// steps.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "system/lottery/payments/payment_provider.h"

namespace lottery {

struct PaymentStep {
  // The first four are the calls of PaymentProvider. `store` tells the ledger the id of a charge.
  enum class Do : std::uint8_t { make, look, confirm, cancel, store, end };
  Do what = Do::end;
  PaymentView payment;
  Standing standing = {};  // of `store` and `end`: what the provider has said last
};

// REQUIRES, for both: the step is a call of the provider.
std::string_view name_of(PaymentStep::Do what);
env::awaitable<Standing> ask(PaymentProvider& provider, const PaymentStep& step,
                             std::int32_t spent_keys = 0);

PaymentStep first_step(PaymentView payment);
// `taken`: since the cashier has asked the ledger for the payment.
PaymentStep after_answer(PaymentStep step, const Standing& answer, env::Duration taken);
// `stored`: the payment as the ledger has it afterwards; null: that is not known.
PaymentStep after_store(PaymentStep step, const std::optional<PaymentView>& stored);

// Whether the ledger is told the end. `payment`: as it was handed out.
bool is_news(const PaymentView& payment, const Standing& standing);
// What staff are told first, because a payout that has ended is not handed out again. Null:
// nothing.
std::optional<RecordStray> matter_of(const PaymentView& payment, const Standing& standing);

}  // namespace lottery
