// S4: a finished purchase either was paid exactly once and has its tickets, or was not paid (or was
// refunded in full) and has none. That is: CONFIRMED <=> the bank holds its price <=> it has
// exactly `count` tickets. With a payment provider, a dispute that the customer has won may stand
// for the refund, and staff may refund a purchase that keeps its tickets.
//
// Oracle: purchase rows against the bank's journal after each entry that concerns them; tickets at
// the end. Blind: money that arrives after a purchase ended is seen at the end only.
#pragma once

#include "properties/evidence/property.h"

namespace properties {

class SettlementOfPurchases final : public Property {
 public:
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override;
  void at_end(const FinalState& final, const Reference& reference) override;

 private:
  void check_money(simnet::Time at, const PurchaseRow& row, const Reference& reference);
};

}  // namespace properties
