// L10: whoever's purchase is CONFIRMED learns it, also after his browser restarted. Whoever asked
// for a payout learns whether it was paid or returned.
//
// Oracle: the replies that each user's browser received, and the purchases and payouts of the
// reference. Blind: whether the browser shows what it received.
#pragma once

#include <map>
#include <set>
#include <string>

#include "properties/evidence/property.h"

namespace properties {

class BuyersLearn final : public Property {
 public:
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override;
  void at_end(const FinalState& final, const Reference& reference) override;

 private:
  void told(const std::string& body);

  std::set<std::string> known_;  // purchases whose owner was told that they are CONFIRMED
  std::set<UserKey> withdrawals_;  // that got a definite reply
  struct Payouts {
    std::set<std::string> keys;  // of those that a page has announced since the browser started
    std::size_t ended = 0;       // as the account page lists them
    std::size_t ended_on_pages = 0;  // of the history, since its first one
  };
  std::map<std::string, Payouts> of_players_;
  std::set<std::string> visitors_;  // who do not wait for an outcome
};

}  // namespace properties
