// L2: once faults have ended and the grace period has passed, no ticket is held any more, and the
// sold and the free tickets add up to the minted ones.
#pragma once

#include "properties/evidence/property.h"

namespace properties {

class StockReturns final : public Property {
 public:
  void at_end(const FinalState& final, const Reference& reference) override;
};

}  // namespace properties
