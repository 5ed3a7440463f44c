// Reconciles the books with the provider's list of what has moved (payments.md). A row also tells
// what no answer and no event has told. One that fits nothing is kept for staff.
#pragma once

#include <vector>

#include "system/lottery/rules/provider_lane.h"

namespace lottery {

class Movements {
 public:
  Movements(store::Database& database, Books& books, PaymentTable& payments, Disputes& disputes,
            ProviderLane& lane)
      : database_(database), books_(books), payments_(payments), disputes_(disputes), lane_(lane) {}

  Reply run(const RecordMovement& row, const LogPoint& at);
  std::vector<StrayView> strays(std::int64_t limit, std::int64_t skip);  // the latest first

 private:
  // False: the row does not fit.
  bool book(const RecordMovement& row, Payment& payment, const LogPoint& at);
  // Does nothing if the transfer exists. `comes_in`: the money at the provider grows.
  void post_once(std::string id, std::string account, bool comes_in, std::int64_t amount);

  store::Database& database_;
  Books& books_;
  PaymentTable& payments_;
  Disputes& disputes_;
  ProviderLane& lane_;
};

}  // namespace lottery
