// What the rows of the ledger say about one buyer, and what must hold between that and the records
// of the bank or provider.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "properties/lottery/purchases/messages.h"
#include "properties/lottery/purchases/rows.h"
#include "properties/model/model.h"

namespace purchases {

// A purchase or payout that waits for the built-in bank.
struct Call {
  std::string table;
  std::string id;
  std::string key;
  std::int64_t not_after_us = 0;
};

struct Payment {
  std::string key;
  std::string state;
  std::string object;
  std::int64_t until_us = 0;
  bool is_open = false;
};

struct Books {
  explicit Books(const Rows& rows);

  bool is_live() const { return state == "HELD" || state == "CHARGING"; }
  std::int64_t claims() const { return tickets + (is_live() ? 1 : 0); }
  const Payment* payment(const std::string& key) const;

  std::string state;  // of the purchase; empty: there is none
  std::int64_t attempt = 0;
  std::int64_t tickets = 0;
  bool is_reserved = false;            // its hold is pending
  std::set<std::string> keys;          // that have a reply
  std::vector<Call> calls;             // by key
  std::vector<Payment> payments;       // by key
  std::multiset<std::string> payouts;  // their states
  std::int64_t granted = 0;            // to the balance, at the start
  std::int64_t credited = 0;           // to the balance, since then
  std::int64_t spent = 0;              // from the balance, for the ticket
  bool has_goodwill = false;           // staff have given the price back
  bool is_in_transit = false;          // a SUSPENSE or CLEARING account is not 0
};

// Null: nothing is wrong.
std::optional<exhaustive::Failure> check(const Books& books, const Outside& outside);
// Null: the purchase and the payouts have ended, and the money is right.
std::optional<exhaustive::Failure> unfinished(const Books& books, const Outside& outside);

}  // namespace purchases
