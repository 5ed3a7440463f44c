// What a payment provider does to purchases and payouts (docs/lottery/ledger-payments.md). The
// steps of a purchase are those of bank_lane.h; here the state of one object of the provider
// decides them, whose id is stored before it can move money. Facts may come in any order and any
// number of times.
#pragma once

#include <optional>
#include <string>

#include "system/lottery/rules/bank_lane.h"
#include "system/lottery/rules/disputes.h"
#include "system/lottery/rules/payment_table.h"

namespace lottery {

class ProviderLane {
 public:
  ProviderLane(Books& books, PurchaseTable& purchases, PaymentTable& payments, Disputes& disputes,
               BankLane& steps, Payouts& payouts, Conduct& conduct)
      : books_(books),
        purchases_(purchases),
        payments_(payments),
        disputes_(disputes),
        steps_(steps),
        payouts_(payouts),
        conduct_(conduct) {}

  Reply run(const UseProvider& command, const LogPoint& at);
  Reply run(const LeasePayments& command, const LogPoint& at);
  Reply run(const RecordPayment& command, const LogPoint& at);
  Reply run(const RecordDispute& command);
  Reply run(const RefundPurchase& command, const LogPoint& at);
  Reply run(const ReturnPayout& command, const LogPoint& at);

  // None while a restore waits for its confirmation.
  std::vector<Payment> due(std::int64_t now_us, std::int64_t limit);
  // Null unless key and time both fit.
  std::optional<Payment> find(std::string_view key, std::int64_t since_us);
  // What a sound fact does to its payment.
  void take(Payment& payment, const RecordPayment& fact, const LogPoint& at);
  PaymentView view(const Payment& payment, std::int64_t now_us);
  Purchase purchase_of(const Payment& payment);

 private:
  void take_charge(Payment& payment, const RecordPayment& fact, const LogPoint& at);
  void take_refund(Payment& payment, const RecordPayment& fact);
  void end_unpaid(Payment& payment, const LogPoint& at);
  void begin_refund(Purchase& purchase, const Payment& charge, const LogPoint& at);

  Books& books_;
  PurchaseTable& purchases_;
  PaymentTable& payments_;
  Disputes& disputes_;
  BankLane& steps_;
  Payouts& payouts_;
  Conduct& conduct_;
};

// The transfer by which the operator pays for a refund of staff.
inline std::string goodwill_transfer(const std::string& purchase) { return "goodwill:" + purchase; }

// `purchase`: null for a payout, which needs `payout`.
PaymentView view_of(const Payment& payment, const Purchase* purchase, const Payout* payout,
                    std::int64_t now_us);

}  // namespace lottery
