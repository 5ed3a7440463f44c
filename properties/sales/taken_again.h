// S32: a bank that forgets an idempotency key, although it promised to keep it, may charge once
// more under it. Nobody can prevent that, so S3 does not count such a charge. The money has to be
// on the user's balance at the end. So has the price of a purchase whose refund has failed at a
// payment provider, once.
//
// Nobody can prevent the second charge when the bank forgets a key that it promised to keep, so S3
// does not count it. Oracle: the bank knows from its journal when that happened; at the end the
// ledger must have put exactly these amounts on balances. Blind: when that was done.
#pragma once

#include "properties/evidence/property.h"

namespace properties {

class TakenAgain final : public Property {
 public:
  void at_end(const FinalState& final, const Reference& reference) override;

 private:
  void check_failed_refunds(const FinalState& final, const Reference& reference);
};

}  // namespace properties
