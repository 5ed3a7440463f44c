// S56: one order of a user is one order in the ledger, whichever layer has repeated it: the user,
// the browser, the website, an edge or an app server. So each reservation and payout has a key that
// its user has announced, or that follows from the key of a form, and a form causes no more than it
// says. S3 and S31 judge the rest of the way, from the ledger to the bank or provider.
//
// Oracle: the commands of the log; the intents and forms of the users. Blind: audits; how often a
// limit is set, because the website gives that a new key each time.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "properties/evidence/property.h"
#include "system/lottery/web/forms.h"

namespace properties {

class OneOrder final : public Property {
 public:
  bool waits_for_its_case() const override { return true; }
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override;

 private:
  struct Order {
    std::string action;
    lottery::Fields fields;
    std::set<std::string> keys = {};  // of its commands
  };

  template <class Command>
  void judge(simnet::Time at, const Command& command);

  std::map<std::string, std::set<std::string>> announced_;  // the keys of each user of the API
  std::map<std::string, std::vector<Order>> orders_;        // of each player
};

}  // namespace properties
