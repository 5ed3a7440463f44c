// S6: accounts with a limit never go below zero. For STOCK, tickets that are held count as gone.
// SUSPENSE, POOL and HOUSE never pay out more than they received.
//
// Oracle: the rows that each entry concerns, the same accounts of the reference, and all rows at
// the end.
#pragma once

#include "properties/evidence/property.h"

namespace properties {

class NoOverdraft final : public Property {
 public:
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override;
  void at_end(const FinalState& final, const Reference& reference) override;

 private:
  void check(simnet::Time at, std::string_view where, std::string_view id, const Account& account);
};

}  // namespace properties
