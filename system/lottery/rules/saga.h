// What buyers and the clock do to a purchase: hold, pay, spend, cancel, expire, close. What the
// bank does to it is in bank_lane.h.
//
// A hold is the pending transfer hold:<purchase> from STOCK to SOLD, so the limit of the STOCK
// account also prevents overselling. The ledger returns tickets on its own, but it returns money
// only through the bank. So a purchase that is given up while CHARGING stays ABANDONING until the
// bank's answer is definite.
//
// A change of the draw applies only to later holds: it changes neither the price of a purchase nor
// its right to the tickets. Confirming a purchase only requires that it is still CHARGING: a hold
// is pending if and only if its purchase is HELD or CHARGING, and CloseDraws and Cancel take a
// purchase out of CHARGING in the entry that ends the sale. Whether a paid purchase is in the draw
// follows from the places of two entries in the log, never from a clock. A further check of the
// draw's state and of the transfer would only hide a broken first check.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "system/lottery/protocol/messages.h"
#include "system/lottery/protocol/refusals.h"
#include "system/lottery/rules/books.h"
#include "system/lottery/rules/conduct.h"
#include "system/lottery/rules/draws.h"
#include "system/lottery/rules/idempotency.h"
#include "system/lottery/rules/log_point.h"
#include "system/lottery/rules/outbox.h"
#include "system/lottery/rules/payment_table.h"
#include "system/lottery/rules/purchase_table.h"
#include "system/lottery/rules/sale.h"
#include "system/lottery/rules/stock.h"

namespace lottery {

class Saga {
 public:
  Saga(Books& books, Draws& draws, PurchaseTable& purchases, Outbox& outbox, Stock& stock,
       Sale& sale, PaymentTable& payments, Conduct& conduct)
      : books_(books),
        draws_(draws),
        purchases_(purchases),
        outbox_(outbox),
        stock_(stock),
        sale_(sale),
        payments_(payments),
        conduct_(conduct) {}

  Reply run(const ExpireHolds& command, const LogPoint& at);
  Reply run(const CloseDraws& command, const LogPoint& at);
  Reply run(const CloseDraw& command);
  Reply run(const EndPayments& command, const LogPoint& at);

  // REQUIRES: the command's (user, key) is new; the caller stores the outcome.
  Outcome execute(const Hold& command, const LogPoint& at);
  Outcome execute(const Pay& command, const LogPoint& at);
  Outcome execute(const Spend& command, const LogPoint& at);
  Outcome execute(const Cancel& command, const LogPoint& at);

 private:
  std::optional<Purchase> find_own(std::string_view user, std::string_view id);
  // Why the purchase cannot be paid now, if so. Ends a hold that has run out.
  std::optional<Refusal> refusal_to_pay(Purchase& purchase, bool by_card, const LogPoint& at);
  Outcome start_payment(Purchase& purchase, const Pay& command, const LogPoint& at);
  void end_hold(Purchase& purchase, Resolution resolution);
  void abandon(Purchase& purchase);
  void close(const std::string& draw);

  Books& books_;
  Draws& draws_;
  PurchaseTable& purchases_;
  Outbox& outbox_;
  Stock& stock_;
  Sale& sale_;
  PaymentTable& payments_;
  Conduct& conduct_;
};

}  // namespace lottery
