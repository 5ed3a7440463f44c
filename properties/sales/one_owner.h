// S2: each copy of a number belongs to one owner. In a `numbered` draw no more copies of a number
// are sold than there are, and a ticket never changes hands.
//
// Oracle: the purchase rows after each entry that concerns them, the copies that the draw has, and
// all tickets at the end.
#pragma once

#include <map>
#include <string>
#include <utility>

#include "properties/evidence/property.h"

namespace properties {

class OneOwner final : public Property {
 public:
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override;
  void at_end(const FinalState& final, const Reference& reference) override;

 private:
  // Purchases of one number and how many copies each of them has.
  using Buyers = std::map<std::string, std::int64_t>;
  void check(simnet::Time at, const std::string& draw, const std::string& number,
             const Buyers& buyers, const Reference& reference);

  std::map<std::pair<std::string, std::string>, Buyers> sold_;  // by draw and number
};

}  // namespace properties
