// Who may buy, and for how much (docs/lottery/ledger-conduct.md): limits and breaks that users
// set for themselves, and what staff decide about an account or about all sales.
//
// Decisions:
// - StandingView and RulesView are stored as sessions, so a lottery that uses none of this keeps
//   its tables and entries, and can still be upgraded server by server.
#pragma once

#include <optional>
#include <string_view>

#include "system/lottery/protocol/refusals.h"
#include "system/lottery/rules/idempotency.h"
#include "system/lottery/rules/log_point.h"
#include "system/lottery/rules/purchase_table.h"
#include "system/lottery/rules/sessions.h"

namespace lottery {

class Conduct {
 public:
  Conduct(Sessions& sessions, PurchaseTable& purchases)
      : sessions_(sessions), purchases_(purchases) {}

  // REQUIRES: the command's (user, key) is new; the caller stores the outcome.
  Outcome execute(const SetLimit& command, const LogPoint& at);
  Outcome execute(const TakeBreak& command, const LogPoint& at);
  Reply run(const MarkAccount& command);
  Reply run(const SetRule& command);

  std::optional<Refusal> refusal_to_hold(std::string_view user, const LogPoint& at);
  // REQUIRES: the purchase is HELD.
  std::optional<Refusal> refusal_to_pay(const Purchase& purchase, bool by_card, const LogPoint& at);
  // Counts a purchase or a prize against the user's limits, if he has any.
  void count(std::string_view user, DayOfPlay play, const LogPoint& at);

  StandingView standing(std::string_view user);
  RulesView rules();
  bool is_anybody_verified();
  Reply save(const RulesView& rules);  // replies with them

 private:
  Sessions& sessions_;
  PurchaseTable& purchases_;
};

}  // namespace lottery
