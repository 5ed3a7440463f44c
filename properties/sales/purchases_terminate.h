// L1: once faults have ended and the grace period has passed, every purchase is in a terminal state
// and no money is in transit: SUSPENSE and CLEARING are zero. Every user has received all his
// answers, and every row of the bank's settlement file has been recorded.
//
// It also requires that all users are finished, the bank's rows are settled, and the auditor's
// journal is complete.
// Oracle of L1, L2 and L3: all rows of the final books of the replica that has applied the most
// entries; for L3 the applied index of every replica.
#pragma once

#include "properties/evidence/property.h"

namespace properties {

class PurchasesTerminate final : public Property {
 public:
  void at_end(const FinalState& final, const Reference& reference) override;
};

}  // namespace properties
