// The ledger's state machine: draws, stock, purchases, money, idempotency rows in one
// SQLite database. apply() is deterministic and is the only way to change it; the transaction that
// has an entry's effects has its applied_index, too.
//
// What is over moves to files beside the database (retirement.h). The rules as a specification:
// docs/lottery/ledger-rules.md.
//
// Decisions:
// - The archive is no part of the specification. No reply depends on where a row is, and keys never
//   expire. So it needs no command, replicas need not agree about it, and the properties compare
//   books and archive together with the reference.
// - Figures of OpenDraw are bounded so that no sum of one purchase overflows, and ids may not hold
//   the punctuation of account ids, so that two draws cannot share an account.
// - SHA-256 where attackers matter, XXH3 where only mistakes do. Commitment, root and numbers use
//   SHA-256, computed by libcrypto.
// - A seed serves one draw. Two draws with one commitment would have related numbers, and the
//   second draw's would be known when the first one's are published.
// - A repeated command succeeds again, without effect, because the caller may have lost the first
//   reply, and should not have to find out what happened.
#pragma once

#include <optional>
#include <vector>

#include "system/lottery/protocol/messages.h"
#include "system/lottery/rules/bank_lane.h"
#include "system/lottery/rules/books.h"
#include "system/lottery/rules/draw_results.h"
#include "system/lottery/rules/draw_rules.h"
#include "system/lottery/rules/draws.h"
#include "system/lottery/rules/idempotency.h"
#include "system/lottery/rules/jobs.h"
#include "system/lottery/rules/locks.h"
#include "system/lottery/rules/movements.h"
#include "system/lottery/rules/old_purchases.h"
#include "system/lottery/rules/outbox.h"
#include "system/lottery/rules/payouts.h"
#include "system/lottery/rules/prizes.h"
#include "system/lottery/rules/purchase_table.h"
#include "system/lottery/rules/retirement.h"
#include "system/lottery/rules/saga.h"
#include "system/lottery/rules/sale.h"
#include "system/lottery/rules/sessions.h"
#include "system/lottery/rules/stock.h"
#include "system/store/database.h"

namespace lottery {

// Whether the books are committed after this entry. The first ones are committed one by one: only
// the books show that a replica whose log is gone may have voted.
constexpr bool is_last_of_commit(std::int64_t index) {
  constexpr std::int64_t kEntriesPerCommit = 32;
  return index < kEntriesPerCommit || index % kEntriesPerCommit == 0;
}

class LedgerState {
 public:
  // Opens or creates the schema. Ownership: the database outlives this.
  // Errors everywhere: store::Error; the caller must then stop the process.
  // `kept_us`: how long what is over stays in the database. One in memory keeps everything.
  explicit LedgerState(store::Database& database, std::int64_t kept_us = kKeptInBooks_us);
  LedgerState(const LedgerState&) = delete;
  LedgerState& operator=(const LedgerState&) = delete;

  std::int64_t applied_index() const;  // 0: nothing applied yet
  // What a crash leaves of it. The log has the rest, which is then applied again.
  std::int64_t durable_index() const { return durable_index_; }
  std::int64_t last_now_us() const;

  // REQUIRES: entry.index == applied_index() + 1, at most kMaxCommandsPerEntry commands.
  // The commands see the time max(entry.now_us, last_now_us() + 1): log time grows also
  // when a new leader's clock is behind. A negative entry.now_us sets it to the opposite number:
  // that is how it goes back after a clock was wrong. Returns one reply per command. Many entries
  // share a transaction, whose end follows from their numbers (is_last_of_commit), so that all
  // replicas write the same pages.
  std::vector<Reply> apply(const Entry& entry);
  // Makes everything that is applied durable.
  void commit();
  // For whoever only wants to see what applying would give: from now on nothing is committed.
  void only_look() { only_looks_ = true; }

  // Reads of the current state.
  std::optional<PurchaseView> purchase(std::string_view id);
  // What the ledger replies when `user` repeats the request that he sent with `key`. Null: it knows
  // no such request.
  std::optional<Reply> reply_to(std::string_view user, std::string_view key);
  // Whether that reply is still a 202, because the bank has not decided yet.
  bool is_open(std::string_view user, std::string_view key);
  // The requests whose reply the latest entry has changed from a 202 to the outcome.
  const std::vector<RequestKey>& decided() const { return keys_.decided(); }
  std::optional<DrawView> draw(std::string_view id);
  std::optional<DrawResultView> draw_result(std::string_view id);
  // The tickets with numbers above `after`, from which the sender of SealDraw computes its figures.
  // `limit`: 1..1000.
  TicketRows tickets(std::string_view draw, std::int64_t after, std::int64_t limit);
  std::optional<WinsTask> wins_task(std::string_view draw);  // null until it is published
  std::int64_t first_not_after_us();                         // see DueView
  std::string next_step(std::int64_t now_us);                // see DueView
  bool is_restored();                                        // see DueView
  std::string restrained(std::int64_t now_us);               // see DueView
  std::optional<PayoutView> payout(std::string_view id);
  BalanceView balance(std::string_view user);
  std::optional<SessionView> session(std::string_view id);
  std::optional<LockView> lock(std::string_view resource);  // live or not
  std::optional<PlanView> plan(std::string_view resource);
  OutboxRows outbox(std::int64_t after_sequence, std::int64_t limit);  // limit: 1..100
  OutboxRows topic(std::string_view topic, std::int64_t after_place);
  // A page that ends with the row of this sequence; 0: with the newest. Null: that row is not the
  // user's (history_reads.cc).
  std::optional<HistoryView> history(std::string_view user, std::int64_t sequence);
  JobViews parked_jobs();
  StateCounts purchase_counts();
  std::int64_t under_way(std::string_view user) const;  // purchases that he holds or pays for
  bool jobs_due(std::int64_t now_us);  // LeaseJobs would hand out one or park one
  bool bank_calls_due(std::int64_t now_us);
  bool holds_due(std::int64_t now_us);  // ExpireHolds would expire one
  bool draws_due(std::int64_t now_us);  // CloseDraws would close one
  std::int64_t settled_sequence();
  PurchaseViews under_way_of(std::string_view user);
  ConductView conduct(std::string_view user);
  FiguresView figures();  // without the disk
  // About a payment provider (payment_reads.cc).
  ProviderView provider(std::int64_t now_us);
  std::optional<ConfirmationView> confirmation(std::string_view user, std::string_view purchase);
  MattersView matters(std::int64_t now_us, std::int64_t skip = 0);  // so many of each list
  std::optional<MoneyView> money(const std::string& reference);     // a purchase or a payout
  MovementRows unbooked(MovementRows listed);

 private:
  std::vector<Reply> carry_out(const Entry& entry);
  Reply run(const Command& command, const LogPoint& at);
  // `room` has the rule.
  template <class Keyed, class Room>
  Reply run_once(const Keyed& command, const LogPoint& at, Room& room);
  Reply reply_in(const IdempotencyRow& row);
  std::optional<Purchase> any_purchase(std::string_view id);  // also in the archive
  void add_details(HistoryRow& row);
  void add_amounts(HistoryRow& row, const std::string& wallet);
  void add_amounts_of_purchase(HistoryRow& row, const std::string& wallet);

  store::Database& database_;
  store::Archive archive_;
  Books books_;
  Draws draws_;
  PurchaseTable purchases_;
  Idempotency keys_;
  Outbox outbox_;
  Jobs jobs_;
  Locks locks_;
  Sessions sessions_;
  Conduct conduct_;
  PaymentTable payments_;
  Disputes disputes_;
  Corrections corrections_;
  Stock stock_;
  Sale sale_;
  Prizes prizes_;
  Payouts payouts_;
  DrawRules draw_rules_;
  DrawResults draw_results_;
  Saga saga_;
  BankLane bank_lane_;
  ProviderLane provider_lane_;
  Movements movements_;
  OldPurchases old_purchases_;
  Retirement retirement_;
  std::optional<store::Transaction> open_;  // has the entries after durable_index_
  bool only_looks_ = false;
  std::int64_t durable_index_ = 0;
  std::int64_t durable_now_us_ = 0;
  std::int64_t applied_index_ = 0;
  std::int64_t last_now_us_ = 0;
};

}  // namespace lottery
