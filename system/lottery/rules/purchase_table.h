// The rows of the purchases and of the tickets they were given. Knows no rule of
// the saga beyond which states are live; the rules are in saga.h and bank_lane.h.
//
// Decisions:
// - No index of live purchases by draw. Only the closing of a draw would use it, and every hold
//   would pay for it. Closing scans the live purchases of all draws.
// - One deadline column, and the time charging began, in place of a remaining time and a zeroed
//   deadline: the state alone tells whether a hold is suspended. A view shows the deadline only
//   when HELD.
// - Partial indexes over live purchases keep sweeps and leases at O(log n + found) as history
//   grows.
// - A purchase's tickets are consecutive, so its view needs only the first number; `tickets` is
//   what checkers and win checks read.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "system/lottery/protocol/ledger_call.h"
#include "system/lottery/protocol/messages.h"
#include "system/store/database.h"

namespace lottery {

enum class PurchaseState {
  held,
  charging,
  confirmed,
  expired,
  failed,
  abandoning,
  refunding,
  refunded,
  cancelled,
};

std::string_view name_of(PurchaseState state);  // HELD, CHARGING, ...

struct Purchase {
  std::string id;  // p<entry>.<position>
  std::int64_t entry = 0;
  std::int64_t position = 0;  // of the Hold in its entry
  std::string user;
  std::string draw;
  std::string sku;
  std::int64_t count = 0;
  std::int64_t price = 0;         // of the whole purchase
  std::int64_t draw_version = 0;  // under which it was sold
  PurchaseState state = PurchaseState::held;
  PurchaseState stored_state = PurchaseState::held;  // in its row
  std::int64_t attempt = 0;  // payments started
  // It applies while HELD. CHARGING suspends it: the time left is hold_deadline_us -
  // charging_since_us, and a decline grants that much again.
  std::int64_t hold_deadline_us = 0;
  std::int64_t charging_since_us = 0;
  std::string bank_key;  // of the latest attempt
  std::string card;
  std::string pay_key;  // the user's key of the latest Pay; its row awaits the outcome
  std::string refund_key;
  std::int64_t call_due_us = 0;   // when the bank call is handed out again
  std::int64_t sends = 0;         // how often it was handed out
  std::int64_t not_after_us = 0;  // the call is not executed later; 0: no limit
  std::int64_t first_ticket = 0;  // CONFIRMED: `count` consecutive numbers from here
};

PurchaseView view_of(const Purchase& purchase);

class PurchaseTable {
 public:
  explicit PurchaseTable(store::Database& database);

  std::optional<Purchase> find(std::string_view id);
  void insert(const Purchase& purchase);
  // Writes everything that can change after insert().
  void save(Purchase& purchase);
  void insert_tickets(const Purchase& purchase);

  // HELD purchases whose deadline has been reached, by deadline. `limit` -1: all, also below.
  std::vector<Purchase> due_holds(std::int64_t now_us, std::int64_t limit);
  // CHARGING, ABANDONING, REFUNDING with a bank call due, by due time.
  std::vector<Purchase> due_calls(std::int64_t now_us, std::int64_t limit);
  // CHARGING, ABANDONING, REFUNDING whose call cannot be executed after `as_of_us`, oldest first.
  std::vector<Purchase> unanswered(std::int64_t as_of_us);
  // The earliest not_after_us of these; 0: none of them has one.
  std::int64_t first_not_after_us();
  // HELD and CHARGING of a draw, oldest first.
  std::vector<Purchase> live_of(std::string_view draw);
  // How many purchases are in each state; only states that occur, by name.
  StateCounts counts() const;
  // The same as it is kept in meta.
  const std::string& counts_as_text();
  // How many purchases the user holds or pays for.
  std::int64_t under_way(std::string_view user) const;
  std::vector<Purchase> under_way_of(std::string_view user);  // these, oldest first
  // The users who have a CHARGING purchase, and a session under `prefix` and their name; by name.
  std::vector<std::string> payers_with_note(std::string_view prefix);

 private:
  void count(const Purchase& purchase, PurchaseState state, std::int64_t change);

  store::Database& database_;
  std::map<std::string, std::int64_t, std::less<>> counts_;  // by the state's name
  std::string counts_text_;                                  // empty: counts_ has changed
  std::map<std::string, std::set<std::string>, std::less<>> users_;  // the ids under way
};

}  // namespace lottery
