// Payouts: money that leaves a user's balance for his bank account. The amount is a pending
// transfer from WALLET until the bank gives a definite answer. Without one the call stays due under
// the same bank key for as long as that of a charge (bank_lane.h).
#pragma once

#include <compare>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "system/lottery/protocol/messages.h"
#include "system/lottery/rules/books.h"
#include "system/lottery/rules/conduct.h"
#include "system/lottery/rules/disputes.h"
#include "system/lottery/rules/idempotency.h"
#include "system/lottery/rules/log_point.h"
#include "system/lottery/rules/outbox.h"
#include "system/lottery/rules/payment_table.h"
#include "system/store/database.h"

namespace lottery {

// The order in which bank calls are handed out.
struct CallPlace {
  std::int64_t due_us = 0;
  std::int64_t entry = 0;     // of the command that caused it
  std::int64_t position = 0;  // in its entry
  auto operator<=>(const CallPlace&) const = default;
};

// How long a call is left to the worker that got it, before it is handed out again.
std::int64_t bank_lease_us(std::int64_t sends);

// Until when a call that is handed out now for the first time may be executed; 0: no limit.
std::int64_t last_execution_us(const LeaseBankCalls& lease, const LogPoint& at);

struct Payout {
  std::string id;  // w<entry>.<position>
  std::int64_t entry = 0;
  std::int64_t position = 0;
  std::string user;
  std::int64_t amount = 0;
  std::string account;
  std::string state;    // PAYING, PAID or RETURNED
  std::string pay_key;  // the user's; its row awaits the outcome
  std::int64_t call_due_us = 0;
  std::int64_t sends = 0;
  std::int64_t not_after_us = 0;  // the call is not executed later; 0: no limit

  CallPlace place() const { return {call_due_us, entry, position}; }
  std::string bank_key() const { return "payout-" + id; }
};

class Payouts {
 public:
  Payouts(store::Database& database, Books& books, Idempotency& keys, Outbox& outbox,
          PaymentTable& payments, Disputes& disputes, Conduct& conduct)
      : database_(database),
        books_(books),
        keys_(keys),
        outbox_(outbox),
        payments_(payments),
        disputes_(disputes),
        conduct_(conduct) {}

  // REQUIRES: the command's (user, key) is new; the caller stores the outcome.
  Outcome execute(const Withdraw& command, const LogPoint& at);
  Reply run(const RecordPayout& command);

  // PAYING ones whose call is due, by place; `limit` -1: all.
  std::vector<Payout> due(std::int64_t now_us, std::int64_t limit);
  BankCall hand_out(Payout& payout, const LeaseBankCalls& lease, const LogPoint& at);
  // Gives back what the bank can no longer pay out. Returns the bank keys, oldest payout first.
  std::vector<std::string> end_unanswered(std::int64_t as_of_us);
  // The earliest not_after_us of those that are PAYING; 0: none of them has one.
  std::int64_t first_not_after_us();
  // A row of the settlement file. False: it fits no payout.
  bool settle(const RecordSettlement& row);

  std::optional<PayoutView> find(std::string_view id);
  std::vector<PayoutView> under_way_of(std::string_view user);
  BalanceView balance(std::string_view user);

  Payout get(std::string_view id);  // Errors: store::Error when there is none
  void end(Payout& payout, bool paid);

 private:
  std::optional<Payout> read(std::string_view id);
  void save(const Payout& payout);

  store::Database& database_;
  Books& books_;
  Idempotency& keys_;
  Outbox& outbox_;
  PaymentTable& payments_;
  Disputes& disputes_;
  Conduct& conduct_;
};

}  // namespace lottery
