// The simulated staff who look after money, at the same desk as real ones (payments/desk.h). They
// decide on disputes, return payouts that are in doubt, settle unfunded ones, and now and then
// refund a purchase. Some of what they ask for must be refused.
#pragma once

#include <string>
#include <vector>

#include "system/lottery/ledger/ledger_client.h"
#include "system/traffic/callers.h"

namespace lottery {

class Treasurer {
 public:
  // `desks`: of the app servers.
  Treasurer(env::Env& env, const LedgerMembers& ledger, std::vector<env::Endpoint> desks);

  // Never returns. With `only_payouts`, they leave disputes and refunds to a script.
  env::awaitable<void> work(bool only_payouts);

 private:
  env::awaitable<void> settle_matters(bool only_payouts);
  env::awaitable<void> follow_news();
  env::awaitable<void> settle_known_charge(std::string trail);
  // The body of a 200; else empty.
  env::awaitable<std::string> ask(std::string target, std::string body);

  env::Env& env_;
  LedgerClient ledger_;
  traffic::HttpCaller desks_;
  std::int64_t read_ = 0;  // notifications
};

}  // namespace lottery
