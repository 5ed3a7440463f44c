// Completes a purchase whose price lies on its SUSPENSE account, however it was paid: the buyer
// gets his tickets, and the price is divided between the draw's pool and the house.
#pragma once

#include "system/lottery/rules/books.h"
#include "system/lottery/rules/conduct.h"
#include "system/lottery/rules/draws.h"
#include "system/lottery/rules/jobs.h"
#include "system/lottery/rules/log_point.h"
#include "system/lottery/rules/outbox.h"
#include "system/lottery/rules/purchase_table.h"

namespace lottery {

class Sale {
 public:
  Sale(Books& books, Draws& draws, PurchaseTable& purchases, Outbox& outbox, Jobs& jobs,
       Conduct& conduct)
      : books_(books),
        draws_(draws),
        purchases_(purchases),
        outbox_(outbox),
        jobs_(jobs),
        conduct_(conduct) {}

  // REQUIRES: its hold is pending.
  void complete(Purchase& purchase, const LogPoint& at);
  // The same without a card: it first takes the price from this account. REQUIRES: it is HELD.
  void pay_from(std::string_view account, Purchase& purchase, const LogPoint& at);

 private:
  Books& books_;
  Draws& draws_;
  PurchaseTable& purchases_;
  Outbox& outbox_;
  Jobs& jobs_;
  Conduct& conduct_;
};

}  // namespace lottery
