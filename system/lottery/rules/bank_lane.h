// The bank's side of a purchase: which calls are due, and what the bank's definite answers and its
// settlement file do to money and state. The calls of payouts (payouts.h) are handed out here as
// well.
//
// Outcomes are facts about a bank key: any worker may record them, in any order and number; only
// the first one that fits the state has an effect. Without an answer a call stays due under the
// same key until an outcome is recorded, or until the bank can no longer execute it: then the
// settlement file tells whether it did (EndBankCalls).
//
// A bank call is handed out again after at most 12 s, however often it failed. With a cap of 24 s,
// a call that failed at the end of the faults could take most of the 30 s within which everything
// has to come to rest.
#pragma once

#include <string>

#include "system/lottery/protocol/messages.h"
#include "system/lottery/rules/books.h"
#include "system/lottery/rules/idempotency.h"
#include "system/lottery/rules/outbox.h"
#include "system/lottery/rules/payouts.h"
#include "system/lottery/rules/purchase_table.h"
#include "system/lottery/rules/sale.h"
#include "system/store/database.h"

namespace lottery {

class BankLane {
 public:
  BankLane(store::Database& database, Books& books, PurchaseTable& purchases, Idempotency& keys,
           Outbox& outbox, Sale& sale, Payouts& payouts)
      : database_(database),
        books_(books),
        purchases_(purchases),
        keys_(keys),
        outbox_(outbox),
        sale_(sale),
        payouts_(payouts) {}

  Reply run(const LeaseBankCalls& command, const LogPoint& at);
  Reply run(const RecordCharge& command, const LogPoint& at);
  Reply run(const RecordRefund& command);
  Reply run(const RecordSettlement& command, const LogPoint& at);
  Reply run(const EndBankCalls& command, const LogPoint& at);

  // The earliest not_after_us of all calls without an outcome, also of payouts; 0: none has one.
  std::int64_t first_not_after_us();

  // The steps of a purchase that a provider causes as well (provider_lane.h).
  void captured(Purchase& purchase, const LogPoint& at);
  void declined(Purchase& purchase, const LogPoint& at);
  void complete_pay(const Purchase& purchase, const Reply& reply);
  void tell(const Purchase& purchase, std::string_view kind);

 private:
  // Null also for a purchase whose latest attempt goes through a provider.
  std::optional<Purchase> find_own(std::string_view id);
  BankCall hand_out(Purchase& purchase, const LeaseBankCalls& lease, const LogPoint& at);
  void start_refund(Purchase& purchase, std::string key, const LogPoint& at);
  // Puts money that the bank charged without a reason on the user's balance. False: the row is no
  // such charge.
  bool give_back(const RecordSettlement& row);
  void refunded(Purchase& purchase);
  void capture_money(const Purchase& purchase);
  bool settle_charge(const RecordSettlement& row, const LogPoint& at);
  bool settle_refund(const RecordSettlement& row);

  store::Database& database_;
  Books& books_;
  PurchaseTable& purchases_;
  Idempotency& keys_;
  Outbox& outbox_;
  Sale& sale_;
  Payouts& payouts_;
};

}  // namespace lottery
