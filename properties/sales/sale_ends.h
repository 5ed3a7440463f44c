// S11: nothing is reserved or paid from the closing time on, and no ticket is issued after its draw
// has closed. A draw only goes forward. Staff may move the end of a sale while it lasts, but never
// closer to the numbers than two rounds of the beacon.
//
// Oracle: the draws and purchases in the books after each entry, and the time of the entry. Blind:
// the order of commands within one entry, which S5 compares.
#pragma once

#include <map>
#include <string>

#include "properties/evidence/property.h"

namespace properties {

class SaleEnds final : public Property {
 public:
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override;

 private:
  struct Sale {
    DrawState state = DrawState::open;
    std::int64_t closes_at_us = 0;
  };

  void check_purchase(simnet::Time at, const PurchaseRow& row, const Evidence& evidence);
  void check_draws(simnet::Time at, const Evidence& evidence);

  // Both as the books had them after the last event.
  std::map<std::string, std::string> purchases_;  // their states
  std::map<std::string, Sale> draws_;
  std::int64_t index_ = 0;  // of that event
};

}  // namespace properties
