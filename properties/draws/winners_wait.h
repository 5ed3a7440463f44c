// L5: after healing every draw that was closed is settled, so all winners have their money.
//
// Oracle: the states of the draws at the end. When one is not settled, the violation names the job
// that it waits for.
#pragma once

#include "properties/evidence/property.h"

namespace properties {

class WinnersWait final : public Property {
 public:
  void at_end(const FinalState& final, const Reference& reference) override;
};

}  // namespace properties
