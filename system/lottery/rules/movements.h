// Reconciles the books with the provider's list of what has moved
// (docs/lottery/ledger-payments.md). A row also tells what no answer and no event has told. One
// that fits nothing is kept for staff.
#pragma once

#include "system/lottery/rules/corrections.h"
#include "system/lottery/rules/provider_lane.h"

namespace lottery {

class Movements {
 public:
  Movements(Books& books, PaymentTable& payments, Disputes& disputes, ProviderLane& lane,
            Corrections& corrections)
      : books_(books),
        payments_(payments),
        disputes_(disputes),
        lane_(lane),
        corrections_(corrections) {}

  Reply run(const RecordMovement& row, const LogPoint& at);
  // False may be wrong for a payment in the archive; to record a row again does no harm.
  bool is_booked(const RecordMovement& row);

 private:
  // False: the row does not fit.
  bool book(const RecordMovement& row, Payment& payment, const LogPoint& at);
  // Does nothing if the transfer exists. `comes_in`: the money at the provider grows.
  void post_once(std::string id, std::string account, bool comes_in, std::int64_t amount);

  Books& books_;
  PaymentTable& payments_;
  Disputes& disputes_;
  ProviderLane& lane_;
  Corrections& corrections_;
};

}  // namespace lottery
