#include "system/lottery/rules/purchase_table.h"

#include <algorithm>
#include <array>
#include <sstream>
#include <utility>

#include "system/lottery/rules/schema.h"
#include "system/lottery/rules/tracepoints.h"
#include "system/probe/invariant.h"

namespace lottery {
namespace {

// In the order of PurchaseState.
constexpr std::array<std::string_view, 9> kPurchaseStates{"HELD",      "CHARGING", "CONFIRMED",
                                                          "EXPIRED",   "FAILED",   "ABANDONING",
                                                          "REFUNDING", "REFUNDED", "CANCELLED"};

PurchaseState purchase_state(std::string_view name) {
  const auto found = std::find(kPurchaseStates.begin(), kPurchaseStates.end(), name);
  if (found == kPurchaseStates.end()) {
    throw store::Error(SQLITE_CORRUPT, "purchase state " + std::string(name) + " is unknown");
  }
  return static_cast<PurchaseState>(found - kPurchaseStates.begin());
}

const std::string kColumns =
    "SELECT id, entry, position, user, draw, sku, count, price, state, attempt, hold_deadline_us, "
    "charging_since_us, bank_key, card, pay_key, refund_key, call_due_us, sends, first_ticket, "
    "draw_version, not_after_us FROM purchases ";
const std::string kSelectPurchase = kColumns + "WHERE ";

// Each WHERE repeats the predicate of the partial index that serves it.
const std::string kFindPurchase = kSelectPurchase + "id = ?1";
const std::string kDueHolds = kSelectPurchase +
                              "state = 'HELD' AND hold_deadline_us <= ?1 "
                              "ORDER BY hold_deadline_us, entry, position LIMIT ?2";
const std::string kDueCalls = kSelectPurchase +
                              "(state = 'CHARGING' OR state = 'ABANDONING' OR "
                              "state = 'REFUNDING') AND call_due_us <= ?1 "
                              "AND (not_after_us = 0 OR not_after_us > ?1) "
                              "ORDER BY call_due_us, entry, position LIMIT ?2";
const std::string kUnanswered =
    kColumns +
    "INDEXED BY purchases_calling WHERE (state = 'CHARGING' OR state = 'ABANDONING' OR "
    "state = 'REFUNDING') AND not_after_us BETWEEN 1 AND ?1 ORDER BY entry, position";
const std::string kFirstNotAfter =
    "SELECT coalesce(min(not_after_us), 0) FROM purchases INDEXED BY purchases_calling WHERE "
    "(state = 'CHARGING' OR state = 'ABANDONING' OR state = 'REFUNDING') AND not_after_us > 0";
// There is no index by draw, because every hold would pay for it and a draw closes only once.
// Closing scans the live purchases of all draws.
const std::string kHeldOf =
    kColumns + "INDEXED BY purchases_held WHERE state = 'HELD' AND draw = ?1";
const std::string kChargingOf =
    kColumns +
    "INDEXED BY purchases_calling WHERE (state = 'CHARGING' OR state = 'ABANDONING' OR "
    "state = 'REFUNDING') AND state = 'CHARGING' AND draw = ?1";

const std::string kHeldByUser =
    "SELECT user, id FROM purchases INDEXED BY purchases_held WHERE state = 'HELD'";
const std::string kChargingByUser =
    "SELECT user, id FROM purchases INDEXED BY purchases_calling WHERE "
    "(state = 'CHARGING' OR state = 'ABANDONING' OR state = 'REFUNDING') AND state = 'CHARGING'";

bool is_under_way(PurchaseState state) {
  return state == PurchaseState::held || state == PurchaseState::charging;
}

// The steps of docs/lottery/ledger-rules.md. A purchase may also stay as it is.
bool may_follow(PurchaseState from, PurchaseState to) {
  using enum PurchaseState;
  static const std::set<std::pair<PurchaseState, PurchaseState>> kSteps{
      {held, charging},       {held, confirmed},       {held, expired},
      {charging, held},       {charging, confirmed},   {charging, failed},
      {charging, abandoning}, {charging, cancelled},   {abandoning, refunding},
      {refunding, refunded},  {abandoning, cancelled}};
  return implies(from != to, kSteps.contains({from, to}));
}

Purchase read_purchase(const store::Query& row) {
  Purchase purchase;
  purchase.id = row.text(0);
  purchase.entry = row.integer(1);
  purchase.position = row.integer(2);
  purchase.user = row.text(3);
  purchase.draw = row.text(4);
  purchase.sku = row.text(5);
  purchase.count = row.integer(6);
  purchase.price = row.integer(7);
  purchase.state = purchase.stored_state = purchase_state(row.text(8));
  purchase.attempt = row.integer(9);
  purchase.hold_deadline_us = row.integer(10);
  purchase.charging_since_us = row.integer(11);
  purchase.bank_key = row.text(12);
  purchase.card = row.text(13);
  purchase.pay_key = row.text(14);
  purchase.refund_key = row.text(15);
  purchase.call_due_us = row.integer(16);
  purchase.sends = row.integer(17);
  purchase.first_ticket = row.integer(18);
  purchase.draw_version = row.integer(19);
  purchase.not_after_us = row.integer(20);
  return purchase;
}

}  // namespace

std::string_view name_of(PurchaseState state) {
  return kPurchaseStates.at(static_cast<std::size_t>(state));
}

PurchaseView view_of(const Purchase& purchase) {
  PurchaseView view;
  view.purchase = purchase.id;
  view.user = purchase.user;
  view.draw = purchase.draw;
  view.sku = purchase.sku;
  view.count = purchase.count;
  view.price = purchase.price;
  view.state = name_of(purchase.state);
  view.attempt = purchase.attempt;
  if (purchase.state == PurchaseState::held) {
    view.expires_at_us = purchase.hold_deadline_us;
  }
  if (purchase.state == PurchaseState::confirmed) {
    for (std::int64_t i = 0; i < purchase.count; ++i) {
      view.tickets.push_back(purchase.first_ticket + i);
    }
  }
  return view;
}

PurchaseTable::PurchaseTable(store::Database& database) : database_(database) {
  std::istringstream words(read_purchase_counts(database));
  std::string state;
  for (std::int64_t purchases = 0; words >> state >> purchases;) {
    counts_[state] = purchases;
  }
  for (const std::string& sql : {kHeldByUser, kChargingByUser}) {
    for (store::Query row = database_.query(sql); row.step();) {
      users_[row.text(0)].insert(row.text(1));
    }
  }
}

std::optional<Purchase> PurchaseTable::find(std::string_view id) {
  return database_.query(kFindPurchase, id).first(read_purchase);
}

void PurchaseTable::insert(const Purchase& purchase) {
  invariant(purchase.state == PurchaseState::held, "a purchase begins as a hold");
  invariant(purchase.count >= 1, "a purchase is of at least one ticket");
  invariant(purchase.price >= 0, "no price is negative");
  database_.run(
      "INSERT INTO purchases(id, entry, position, user, draw, sku, count, price, state, attempt, "
      "hold_deadline_us, charging_since_us, bank_key, card, pay_key, refund_key, call_due_us, "
      "sends, first_ticket, draw_version, not_after_us) "
      "VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9, 0, ?10, 0, '', '', '', '', 0, 0, 0, ?11, 0)",
      purchase.id, purchase.entry, purchase.position, purchase.user, purchase.draw, purchase.sku,
      purchase.count, purchase.price, name_of(purchase.state), purchase.hold_deadline_us,
      purchase.draw_version);
  count(purchase, purchase.state, 1);
  probe::tracepoint(PurchaseChanged{purchase.id, purchase.user, name_of(purchase.state)});
}

void PurchaseTable::save(Purchase& purchase) {
  invariant(may_follow(purchase.stored_state, purchase.state),
            "a purchase takes only the steps of the saga");
  invariant(purchase.attempt <= kMaxPayAttempts, "a purchase has no more attempts than allowed");
  invariant((purchase.state == PurchaseState::confirmed) == (purchase.first_ticket > 0),
            "a purchase has tickets if and only if it is confirmed");
  invariant(implies(purchase.state == PurchaseState::charging, !purchase.bank_key.empty()),
            "a charge has its key before it is sent");
  invariant(implies(purchase.state == PurchaseState::refunding, !purchase.refund_key.empty()),
            "a refund has its key before it is sent");
  if (purchase.state != purchase.stored_state) {
    count(purchase, purchase.stored_state, -1);
    count(purchase, purchase.state, 1);
    purchase.stored_state = purchase.state;
    probe::tracepoint(PurchaseChanged{purchase.id, purchase.user, name_of(purchase.state)});
  }
  database_.run(
      "UPDATE purchases SET state = ?2, attempt = ?3, hold_deadline_us = ?4, "
      "charging_since_us = ?5, bank_key = ?6, card = ?7, pay_key = ?8, refund_key = ?9, "
      "call_due_us = ?10, sends = ?11, first_ticket = ?12, not_after_us = ?13 WHERE id = ?1",
      purchase.id, name_of(purchase.state), purchase.attempt, purchase.hold_deadline_us,
      purchase.charging_since_us, purchase.bank_key, purchase.card, purchase.pay_key,
      purchase.refund_key, purchase.call_due_us, purchase.sends, purchase.first_ticket,
      purchase.not_after_us);
}

void PurchaseTable::insert_tickets(const Purchase& purchase) {
  invariant(purchase.state == PurchaseState::confirmed,
            "tickets are issued only for a confirmed purchase");
  for (std::int64_t i = 0; i < purchase.count; ++i) {
    database_.run("INSERT INTO tickets(draw, number, purchase, owner) VALUES (?1, ?2, ?3, ?4)",
                  purchase.draw, purchase.first_ticket + i, purchase.id, purchase.user);
  }
}

std::vector<Purchase> PurchaseTable::due_holds(std::int64_t now_us, std::int64_t limit) {
  return database_.query(kDueHolds, now_us, limit).all(read_purchase);
}

std::vector<Purchase> PurchaseTable::due_calls(std::int64_t now_us, std::int64_t limit) {
  return database_.query(kDueCalls, now_us, limit).all(read_purchase);
}

std::vector<Purchase> PurchaseTable::unanswered(std::int64_t as_of_us) {
  return database_.query(kUnanswered, as_of_us).all(read_purchase);
}

std::int64_t PurchaseTable::first_not_after_us() { return database_.integer(kFirstNotAfter); }

void PurchaseTable::count(const Purchase& purchase, PurchaseState state, std::int64_t change) {
  counts_[std::string(name_of(state))] += change;
  counts_text_.clear();
  if (is_under_way(state)) {
    const auto user = users_.try_emplace(purchase.user).first;
    if (change > 0) {
      user->second.insert(purchase.id);
    } else if (user->second.erase(purchase.id); user->second.empty()) {
      users_.erase(user);
    }
  }
}

std::int64_t PurchaseTable::under_way(std::string_view user) const {
  const auto found = users_.find(user);
  return found == users_.end() ? 0 : std::ssize(found->second);
}

std::vector<Purchase> PurchaseTable::under_way_of(std::string_view user) {
  std::vector<Purchase> own;
  if (const auto found = users_.find(user); found != users_.end()) {
    for (const std::string& id : found->second) {
      own.push_back(find(id).value());
    }
  }
  std::ranges::sort(own, {}, [](const Purchase& it) { return std::pair(it.entry, it.position); });
  return own;
}

std::vector<std::string> PurchaseTable::payers_with_note(std::string_view prefix) {
  const auto charging = counts_.find(name_of(PurchaseState::charging));
  if (charging == counts_.end() || charging->second == 0) {
    return {};
  }
  store::Query payers = database_.query(
      "SELECT DISTINCT user FROM purchases INDEXED BY purchases_calling WHERE (state = 'CHARGING' "
      "OR state = 'ABANDONING' OR state = 'REFUNDING') AND +state = 'CHARGING' AND "
      "EXISTS (SELECT 1 FROM sessions WHERE id = ?1 || purchases.user) ORDER BY user",
      prefix);
  return payers.all([](const store::Query& row) { return row.text(0); });
}

StateCounts PurchaseTable::counts() const {
  StateCounts counts;
  for (const auto& [state, purchases] : counts_) {
    if (purchases != 0) {
      counts.push_back({state, purchases});
    }
  }
  return counts;
}

const std::string& PurchaseTable::counts_as_text() {
  if (counts_text_.empty()) {
    for (const auto& [state, purchases] : counts()) {
      counts_text_.append(state).append(" ").append(std::to_string(purchases)).append(" ");
    }
  }
  return counts_text_;
}

std::vector<Purchase> PurchaseTable::live_of(std::string_view draw) {
  std::vector<Purchase> live = database_.query(kHeldOf, draw).all(read_purchase);
  for (Purchase& charging : database_.query(kChargingOf, draw).all(read_purchase)) {
    live.push_back(std::move(charging));
  }
  std::ranges::sort(live, {}, [](const Purchase& purchase) {
    return std::pair(purchase.entry, purchase.position);
  });
  return live;
}

}  // namespace lottery
