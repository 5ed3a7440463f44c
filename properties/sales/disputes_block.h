// S47: who has disputed a charge gets no payout until staff have decided.
//
// Oracle: the provider's journal has the disputes. At the end the ledger must know exactly these,
// each with the buyer of its purchase. And from the entry on that tells it of one, the ledger must
// accept no payout of that user. Blind: how soon it is told.
#pragma once

#include "properties/evidence/property.h"

namespace properties {

class DisputesBlock final : public Property {
 public:
  bool waits_for_its_case() const override { return true; }
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override;
  void at_end(const FinalState& final, const Reference& reference) override;
};

}  // namespace properties
