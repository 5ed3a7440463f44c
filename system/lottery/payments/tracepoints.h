// What a cashier shows to monitors about a payment. No other task runs between an answer and the
// tracepoint of the step that follows from it.
#pragma once

#include "system/lottery/payments/payment_provider.h"
#include "system/probe/tracepoint.h"

namespace lottery {

struct PaymentTaken {
  const PaymentView& payment;
};
struct PaymentStepBegan {
  std::string_view step;  // make, look, confirm, cancel, or record in the ledger
  const PaymentView& payment;
};
struct ProviderAnswered {
  std::string_view step;
  const PaymentView& payment;
  const Standing& standing;
  env::Duration lease_age{};
};
struct ObjectRecorded {  // that was just made for a charge
  const Standing& made;
  const std::optional<PaymentView>& stored;
};
struct PaymentLeft {};  // until the ledger hands it out again

struct WebhookAnswered {
  const std::string& body;
  int ledger_status = 0;  // 0: it was not asked
  int status = 0;
};

}  // namespace lottery
