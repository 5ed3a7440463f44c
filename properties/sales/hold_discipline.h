// S15: a purchase is confirmed only from a live hold and never expires while it is being charged.
// The property judges the states that each purchase row goes through, and the state of its hold
// transfer.
//
// Oracle: the states that purchase rows go through, and the state of the hold transfer in each of
// them. Blind: the steps within one entry, which are taken from the reference.
#pragma once

#include <map>
#include <string>

#include "properties/evidence/property.h"

namespace properties {

class HoldDiscipline final : public Property {
 public:
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override;
  void at_end(const FinalState& final, const Reference& reference) override;

 private:
  void row(simnet::Time at, const PurchaseRow& row, const Reference& reference);

  std::map<std::string, PurchaseState, std::less<>> last_;  // states as last read
};

}  // namespace properties
