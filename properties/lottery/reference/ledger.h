// The second implementation of the ledger's rules (docs/lottery/ledger-rules.md). It computes the
// whole state from the commands of the log, in plain C++. It shares only the messages and their
// codec with the ledger under test. Sessions, locks, jobs, the outbox and results have files of
// their own. ledger.cc holds what users and the clock do to purchases, bank.cc what the bank does,
// draws.cc the draws up to their numbers, prizes.cc what follows, payouts.cc what leaves the
// balances, provider.cc and movements.cc what a payment provider does, and replies.cc the text of
// replies.
#pragma once

#include <compare>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "properties/lottery/reference/books.h"
#include "properties/lottery/reference/games.h"
#include "properties/lottery/reference/jobs.h"
#include "properties/lottery/reference/locks.h"
#include "properties/lottery/reference/outbox.h"
#include "properties/lottery/reference/replies.h"
#include "properties/lottery/reference/results.h"
#include "properties/lottery/reference/sessions.h"
#include "system/env/lookup.h"
#include "system/lottery/protocol/announcements.h"
#include "system/lottery/protocol/dispatch.h"
#include "system/lottery/protocol/ledger_call.h"
#include "system/lottery/protocol/routes.h"

namespace properties {

enum class PurchaseState {
  held,
  charging,
  confirmed,
  expired,
  failed,
  abandoning,
  refunding,
  refunded,
  cancelled
};
std::string_view name(PurchaseState state);  // "HELD", ...
std::optional<PurchaseState> state_named(std::string_view name);
bool terminal(PurchaseState state);

// "p<index>.<position>": where in the log the Hold stands. Ordered numerically.
struct PurchaseId {
  std::int64_t index = 0;
  std::int64_t position = 0;
  auto operator<=>(const PurchaseId&) const = default;
  std::string text() const;
  static std::optional<PurchaseId> parse(std::string_view text);
};

struct Purchase {
  PurchaseId id;
  std::string text;  // id.text()
  std::string user;
  std::string draw;
  std::string sku;
  std::int64_t count = 0;
  std::int64_t price = 0;
  std::int64_t draw_version = 0;
  PurchaseState state = PurchaseState::held;
  std::int64_t attempt = 0;
  std::int64_t expires_at_us = 0;
  std::int64_t hold_left_us = 0;
  std::int64_t call_due_us = 0;
  std::int64_t sends = 0;
  std::int64_t not_after_us = 0;
  std::string bank_key;
  std::string refund_key;
  std::string card;
  std::string pay_user;
  std::string pay_key;
  std::string paid_from;  // the account that has paid in place of a card; empty: none
  std::vector<std::int64_t> tickets;
};

enum class DrawState { open, closed, sealed, drawn, published, settling, settled };
std::string_view name(DrawState state);
DrawState draw_state_named(std::string_view text);

struct Draw {
  std::string sku;
  DrawState state = DrawState::open;
  std::int64_t capacity = 0;
  std::int64_t price = 0;
  std::int64_t closes_at_us = 0;
  std::int64_t hold_ttl_us = 0;
  std::int64_t next_ticket = 1;
  std::int64_t version = 1;
  std::string commitment;
  lottery::Game game;
  lottery::BeaconRound beacon;
  std::string series;
  Manifest sealed;
  std::string seed;
  std::string beacon_value;
  std::vector<std::int64_t> numbers;
  std::int64_t offset = 0;
  std::vector<lottery::TierResult> tiers;  // once it is published
  std::int64_t checked = 0;                // tickets
  std::vector<lottery::Win> wins;          // that workers reported
  std::int64_t credited = 0;               // of them
  std::string notice;
  // What everybody may know about the result after each announcement of the draw, encoded; empty
  // until it is published.
  std::vector<std::string> announced;

  std::int64_t numbers_at_us() const { return moment_of(beacon); }

  bool sells_at(std::int64_t now_us) const {
    return state == DrawState::open && now_us < closes_at_us;
  }
};

// Money on its way from a balance to a bank account.
struct Payout {
  std::string text;  // "w<index>.<position>"
  std::string user;
  std::string account;
  std::string pay_key;
  std::int64_t amount = 0;
  std::string state = "PAYING";
  std::int64_t call_due_us = 0;
  std::int64_t sends = 0;
  std::int64_t not_after_us = 0;
};

// An attempt to pay, a refund or a payout that goes through a provider.
struct Payment {
  std::string kind;
  PurchaseId place;  // of the purchase or payout
  std::int64_t since_us = 0;
  std::int64_t until_us = 0;
  std::int64_t due_us = 0;
  std::int64_t sends = 0;
  std::string state = "NEW";
  std::string object = {};
  std::string intent = {};
  std::string url = {};

  bool is_over() const { return state != "NEW" && state != "OPEN"; }
};

// The reply that a (user, key) received.
struct KeyRow {
  std::string request;  // everything that identifies the request
  lottery::Reply reply;
  std::optional<PurchaseId> purchase;  // the one a 202 is about; for a payout, its place in the log
  bool is_hashed = false;              // `request`, because the row is from a checkpoint
};

// By which the books know a request again.
using RequestHash = std::string (*)(const lottery::Command&);

// One change of a purchase's state. `from` is empty for a new purchase.
struct Change {
  PurchaseId purchase;
  std::optional<PurchaseState> from;
  PurchaseState to;
};

class ReferenceLedger {
 public:
  // Takes the state of these books (checkpoint.cc). REQUIRES: nothing was applied yet.
  void begin_from(store::Database& books, RequestHash hash);
  // One reply per command. Defined for every sequence of entries and of time stamps.
  std::vector<lottery::Reply> apply(const lottery::Entry& entry);

  std::int64_t now_us() const { return now_us_; }  // log time of the last entry
  const ReferenceBooks& books() const { return books_; }
  std::int64_t balance_of(std::string_view user) const;  // less what the user owes
  const std::map<PurchaseId, Purchase>& purchases() const { return purchases_; }
  const Purchase* purchase(std::string_view id) const;
  const std::map<std::string, Draw, std::less<>>& draws() const { return draws_; }
  const Draw* draw(std::string_view id) const;
  const KeyRow* key_row(const std::string& user, const std::string& key) const;
  // (draw, number) -> purchase.
  const std::map<std::pair<std::string, std::int64_t>, std::string>& tickets() const {
    return tickets_;
  }
  Manifest manifest(const std::string& draw) const;                     // of its present tickets
  const std::set<PurchaseId>& open_purchases() const { return open_; }  // not terminal
  const std::map<PurchaseId, Payout>& payouts() const { return payouts_; }
  std::int64_t settled_sequence() const { return settled_sequence_; }
  const std::map<std::string, Payment>& payments() const { return payments_; }
  const std::set<std::string>& open_payments() const { return open_payments_; }
  const std::map<std::string, lottery::DisputeView>& disputes() const { return disputes_; }

  const ReferenceSessions& sessions() const { return sessions_; }
  const lottery::ProviderView& provider() const { return provider_; }
  const ReferenceLocks& locks() const { return locks_; }
  const ReferenceOutbox& outbox() const { return outbox_; }
  const ReferenceJobs& jobs() const { return jobs_; }

  // The reply to a read at this log time (reads.cc). Null: the state alone does not decide it.
  std::optional<lottery::Reply> read(const lottery::LedgerQuery& query, std::int64_t now_us) const;

  // The expected rows of one of plain_tables().
  TableRows rows(std::string_view table) const;

  // The DrawView and the DrawResultView of a draw, encoded.
  std::string draw_text(const std::string& id, const Draw& draw) const;
  static std::string result_text(const std::string& id, const Draw& draw);

  // What the last apply() did, in order.
  const std::vector<Change>& changes() const { return changes_; }
  const std::vector<std::string>& touched_accounts() const { return books_.touched(); }

 private:
  using Reply = lottery::Reply;

  Reply run(const lottery::OpenDraw& command);
  Reply run(const lottery::AmendDraw& command);
  Reply run(const lottery::SealDraw& command);
  Reply run(const lottery::DrawNumbers& command);
  Reply run(const lottery::PublishDraw& command);
  Reply run(const lottery::CorrectResult& command);
  Reply run(const lottery::ExpireHolds& command);
  Reply run(const lottery::CloseDraws& command);
  Reply run(const lottery::CloseDraw& command);
  Reply run(const lottery::LeaseBankCalls& command);
  Reply run(const lottery::RecordCharge& command);
  Reply run(const lottery::RecordRefund& command);
  Reply run(const lottery::RecordSettlement& command);
  Reply run(const lottery::RecordWins& command);
  Reply run(const lottery::CreditPrizes& command);
  Reply run(const lottery::RecordPayout& command);
  Reply run(const lottery::EndBankCalls& command);
  Reply run(const lottery::UseProvider& command);
  Reply run(const lottery::LeasePayments& command);
  Reply run(const lottery::RecordPayment& command);
  Reply run(const lottery::RecordDispute& command);
  Reply run(const lottery::RecordMovement& row);
  Reply run(const lottery::RefundPurchase& command);
  Reply run(const lottery::DecideDispute& command);
  Reply run(const lottery::ReturnPayout& command);
  Reply run(const lottery::MarkAccount& command);
  Reply run(const lottery::SetRule& command);
  Reply run(const lottery::EndPayments& command);
  Reply run(const lottery::CorrectBalance& command);
  Reply run(const lottery::RecordStray& command);
  Reply run(const lottery::SettleStray& command);
  Reply run(const lottery::MarkRestored& command);
  Reply run(const lottery::ConfirmRestore& command);
  // The other commands are handled by sessions_, locks_, outbox_ and jobs_.
  template <class Command>
  Reply run(const Command& command) {
    return lottery::run_rule(command, Moment{now_us_, token_here()}, sessions_, locks_, outbox_,
                             jobs_);
  }

  // The commands of users. Each is executed only once for its key.
  template <lottery::UserCommand Command>
  Reply run(const Command& command);
  Reply execute(const lottery::Hold& command);
  Reply execute(const lottery::Pay& command);
  Reply execute(const lottery::Spend& command);
  Reply execute(const lottery::Cancel& command);
  Reply execute(const lottery::Withdraw& command);
  Reply execute(const lottery::SetLimit& command);
  Reply execute(const lottery::TakeBreak& command);

  // Null if the key is new.
  std::optional<Reply> earlier_reply(const std::string& user, const std::string& key,
                                     const std::string& request) const;
  void end_sale(const std::set<std::string_view>& draws);
  Reply charge_card(Purchase& purchase, const lottery::Pay& command);
  // Takes the price from the account `payer`, and confirms the purchase.
  void pay_from(std::string_view payer, Purchase& purchase);
  // Null when the purchase can be paid now.
  std::optional<Reply> refusal_to_pay(Purchase& purchase, bool by_card);

  // reads.cc
  std::optional<Reply> read_of_user(const lottery::LedgerQuery& query) const;
  std::optional<Reply> read_of_draw(const lottery::LedgerQuery& query) const;
  lottery::MattersView matters(std::int64_t now_us, std::int64_t skip) const;
  Reply money(const std::string& reference) const;

  // conduct.cc
  lottery::StandingView standing(const std::string& user) const;
  lottery::RulesView house_rules() const;
  std::optional<Reply> refusal_to_play(const std::string& user) const;
  bool is_over_limit(const Purchase& purchase, bool by_card) const;
  void count_play(const std::string& user, std::int64_t deposit, std::int64_t loss);

  // corrections.cc
  void keep_stray(const lottery::RecordStray& stray);
  void book_for(const std::string& customer, const std::string& id, std::string_view other,
                std::int64_t amount,
                const std::string& kind);

  // What a hold of `sku` gets, and how many there are.
  struct Offer {
    std::string sku;
    std::int64_t left = 0;
  };
  std::optional<Offer> offer(const std::string& id, const Draw& draw, const std::string& sku,
                             std::int64_t count) const;
  std::int64_t copies_left(const std::string& id, const Draw& draw,
                           const std::string& number) const;

  bool steps(const std::string& draw, std::int64_t token) const;
  void publish(const std::string& id, Draw& draw);
  void announce(const std::string& id, Draw& draw, std::string kind, std::string payload);
  bool wins_are_true(const std::string& id, const Draw& draw, const lottery::RecordWins& command);
  void fix_prizes(const std::string& id, Draw& draw);
  void settle(const std::string& id, Draw& draw);
  void add_draw_job(std::string_view kind, const std::string& draw, std::size_t from);
  std::string payout_text(const Payout& payout) const;
  void end_payout(Payout& payout, bool paid);
  bool settle_payout(const lottery::RecordSettlement& row);

  void tell(const Purchase& purchase, std::string kind);
  void read_draws(store::Database& books);
  TableRows draw_rows() const;
  TableRows game_rows() const;
  TableRows result_rows() const;
  TableRows prize_rows() const;
  TableRows win_rows() const;
  TableRows payout_rows() const;
  // The token of the present command, as the specification defines it.
  std::int64_t token_here() const { return 1000 * index_ + position_; }
  Purchase* find(std::string_view id);
  Purchase* find_of(std::string_view id, std::string_view user);
  void move_to(Purchase& purchase, PurchaseState state);
  void release(Purchase& purchase, PurchaseState state, std::string_view hold_state);
  void captured(Purchase& purchase);
  void confirm(Purchase& purchase);
  void declined(Purchase& purchase);
  void begin_refund(Purchase& purchase, std::string key);
  void refunded(Purchase& purchase);
  void answer_pay(const Purchase& purchase, Reply reply);
  bool settle_charge(const lottery::RecordSettlement& row);
  bool settle_refund(const lottery::RecordSettlement& row);
  bool settle(const lottery::RecordSettlement& row);
  void credit_excess(const lottery::RecordSettlement& row);
  Purchase* find_at_bank(std::string_view id);  // null if it goes through a provider

  // Returns when the call to the bank within is due: never, if a provider makes it.
  std::int64_t begin_payment(const std::string& key, std::string kind, PurchaseId place);
  Payment* find_payment(const std::string& key, std::int64_t since_us);
  lottery::PaymentView payment_view(const std::string& key) const {
    return payment_view(key, now_us_);
  }
  lottery::PaymentView payment_view(const std::string& key, std::int64_t now_us) const;
  void end_payment(const std::string& key, std::string state);
  void take_fact(const lottery::RecordPayment& fact);
  void charge_succeeded(const lottery::RecordPayment& fact);
  void charge_failed(const std::string& key);
  void refund_by_provider(Purchase& purchase);
  void refund_told(const lottery::RecordPayment& fact);
  const lottery::DisputeView& note_dispute(const Payment& charge, const std::string& id,
                                           std::int64_t amount, const std::string& state);
  bool movement_fits(const lottery::RecordMovement& row);
  bool has_booked(const lottery::RecordMovement& row) const;
  void read_payments(store::Database& books);
  TableRows provider_rows(std::string_view table) const;

  std::int64_t index_ = 0;
  std::int64_t position_ = 0;
  const lottery::Command* command_ = nullptr;  // that is being applied
  RequestHash request_hash_ = nullptr;
  std::int64_t now_us_ = 0;
  ReferenceBooks books_;
  std::map<std::string, Draw, std::less<>> draws_;
  std::map<PurchaseId, Purchase> purchases_;
  std::set<PurchaseId> open_;
  std::map<PurchaseId, Payout> payouts_;
  std::set<PurchaseId> paying_;  // payouts without an outcome
  env::Lookup<std::pair<std::string, std::string>, KeyRow> keys_;
  std::map<std::pair<std::string, std::int64_t>, std::string> tickets_;
  std::int64_t settled_sequence_ = 0;
  lottery::ProviderView provider_;
  std::map<std::string, Payment> payments_;
  std::set<std::string> open_payments_;
  std::map<std::string, lottery::DisputeView> disputes_;
  std::map<std::string, TableRow> strays_;
  ReferenceSessions sessions_;
  ReferenceLocks locks_;
  ReferenceOutbox outbox_;
  ReferenceJobs jobs_;
  std::vector<Change> changes_;
};

lottery::Reply view_reply(int status, const Purchase& purchase);

}  // namespace properties
