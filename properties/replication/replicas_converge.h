// L3: after healing, every replica of the ledger reaches the last committed index.
#pragma once

#include "properties/evidence/property.h"

namespace properties {

class ReplicasConverge final : public Property {
 public:
  void at_end(const FinalState& final, const Reference& reference) override;
};

}  // namespace properties
